package io.gossip.spring.loadbalancer.grpc;

import io.gossip.spring.service.Shares;
import io.grpc.Attributes;
import io.grpc.EquivalentAddressGroup;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The servers of one service, in the groups among which a call is routed.
 *
 * @param versions the usual ones, by the names of {@link Shares#groupOf}
 * @param lanes the others, by their lane
 */
record ServerGroups(
    Shares shares,
    Map<String, Set<InetSocketAddress>> versions,
    Map<String, Set<InetSocketAddress>> lanes) {

  static final ServerGroups NONE = new ServerGroups(Shares.NONE, Map.of(), Map.of());

  /** The resolver gives them to {@link GroupBalancer} under this key. Other policies ignore it. */
  static final Attributes.Key<ServerGroups> KEY = Attributes.Key.create("gossip groups");

  /** Returns them in a random order, so that with pick_first not all callers take the same. */
  static List<EquivalentAddressGroup> shuffled(Stream<InetSocketAddress> addresses) {
    List<EquivalentAddressGroup> all =
        addresses
            .distinct()
            .map(EquivalentAddressGroup::new)
            .collect(Collectors.toCollection(ArrayList::new));
    Collections.shuffle(all);
    return all;
  }
}
