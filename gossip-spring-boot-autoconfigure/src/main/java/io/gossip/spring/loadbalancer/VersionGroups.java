package io.gossip.spring.loadbalancer;

import io.gossip.membership.Identity;
import io.gossip.spring.discovery.CallableInstances;
import io.gossip.spring.loadbalancer.AvoidedInstances.Reasons;
import io.gossip.spring.loadbalancer.calls.Standing;
import io.gossip.spring.service.Shares;
import io.gossip.spring.service.Split;
import io.gossip.spring.service.Split.Fitness;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import java.util.function.Function;
import org.springframework.cloud.client.ServiceInstance;

/** The instances of a selection, in the groups of their {@link Shares}, and how fit each is. */
final class VersionGroups {

  private final Shares shares;
  private final Map<String, List<ServiceInstance>> groups = new TreeMap<>();
  private final Map<String, Fitness> fitness = new HashMap<>();
  private final Set<String> proven = new HashSet<>();

  /**
   * Groups a selection.
   *
   * @param failed the instances at which earlier attempts of the call have failed
   */
  VersionGroups(
      Shares shares,
      List<ServiceInstance> selection,
      Reasons known,
      List<Identity> failed,
      InstanceIdentities identities) {
    this.shares = shares;
    AvoidedInstances avoided = new AvoidedInstances(selection, known, identities::of);
    for (ServiceInstance each : selection) {
      String group = shares.groupOf(identities.versionOf(each));
      Identity identity = identities.of(each);
      Standing standing = known.standings().getOrDefault(identity, Standing.NEW);
      boolean isGone =
          standing == Standing.CLOSED
              || failed.contains(identity)
              || (known.hasSuspects() && CallableInstances.isSuspect(each));
      boolean fails =
          standing == Standing.FAILING
              || standing == Standing.QUARANTINED
              || avoided.reason(identity) != null;
      Fitness own = isGone ? Fitness.GONE : fails ? Fitness.DOUBTFUL : Fitness.WORKS;
      groups.computeIfAbsent(group, any -> new ArrayList<>()).add(each);
      fitness.merge(group, own, BinaryOperator.minBy(Comparator.naturalOrder()));
      if (own == Fitness.WORKS && standing != Standing.ON_TRIAL) {
        proven.add(group);
      }
    }
  }

  /** Returns the division of calls among what each group is turned into. */
  <T> Split<T> split(Function<List<ServiceInstance>, T> prepare) {
    Map<String, T> prepared = new LinkedHashMap<>();
    groups.forEach((name, instances) -> prepared.put(name, prepare.apply(instances)));
    return new Split<>(shares, prepared, name -> fitness.getOrDefault(name, Fitness.GONE));
  }

  /** Returns the versions that should get calls, and have no instance that is known to work. */
  List<String> unmet() {
    return shares.percents().entrySet().stream()
        .filter(share -> share.getValue() > 0 && !proven.contains(share.getKey()))
        .map(Map.Entry::getKey)
        .toList();
  }
}
