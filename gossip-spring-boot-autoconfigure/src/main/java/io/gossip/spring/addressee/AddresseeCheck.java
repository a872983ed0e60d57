package io.gossip.spring.addressee;

import io.gossip.GossipNode;
import io.gossip.membership.Member;
import io.gossip.membership.OneLine;
import io.gossip.spring.discovery.WebAddress;
import io.gossip.spring.lane.LaneHeader;
import io.gossip.spring.service.GossipInstance;
import io.gossip.spring.service.LaneState;
import io.gossip.spring.service.ServiceRecord;
import io.gossip.swim.TokenBucket;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides whether a call that has reached this application is meant for another. In doubt it is
 * not. Thread-safe.
 */
public final class AddresseeCheck {

  /** The answer to a refused call. It has no names, because a browser may get it. */
  public static final String REFUSAL =
      "The call is meant for an instance that no longer has this address. It was not carried out.";

  private static final Logger log = LoggerFactory.getLogger(AddresseeCheck.class);

  private final GossipNode node;
  private final Addressee.Cluster cluster;
  private final Supplier<String> ownService;
  private final LaneHeader lanes;
  private final MemberCalls calls = new MemberCalls();
  private final long createdAt = System.nanoTime();
  private final TokenBucket warnings = new TokenBucket(1, 1 / 60.0);

  /** How the addressee of the last call to the own service began. */
  private volatile String accepted;

  /**
   * Creates the check.
   *
   * @param ownService returns the name of the application's service, which may change at its start
   */
  public AddresseeCheck(GossipNode node, Supplier<String> ownService, LaneHeader lanes) {
    this.lanes = lanes;
    this.node = node;
    this.cluster = new Addressee.Cluster(node.cluster());
    this.ownService = ownService;
    this.accepted = cluster.prefixOf("");
  }

  /** Returns how the lane of a call that is not refused is read. */
  public LaneHeader lanes() {
    return lanes;
  }

  /** Returns the calls that the web server has not refused. */
  public MemberCalls calls() {
    return calls;
  }

  /** Tells callers that such a server checks the header, and removes it. */
  public synchronized void announce(Addressee.Server server) {
    String others = node.state().get(Addressee.STATE_KEY);
    if (others == null || !others.contains(server.word)) {
      node.put(Addressee.STATE_KEY, others == null ? server.word : others + "," + server.word);
    }
  }

  /**
   * Returns whether a call must be refused.
   *
   * @param socket returns the address at which the call has arrived; {@code null} if it is unknown
   */
  public boolean refuses(Addressee addressee, Supplier<@Nullable WebAddress> socket) {
    if (addressee.text().startsWith(accepted)) {
      return false;
    }
    String service = cluster.serviceIn(addressee);
    if (service != null && service.equalsIgnoreCase(ownService.get())) {
      accepted = cluster.prefixOf(service);
      return false;
    }
    // A client keeps its headers when it follows a redirect, and a proxy passes them on.
    WebAddress called = WebAddress.parse(addressee.address());
    if (called == null || !(called.equals(socket.get()) || isAt(called, node.members().self()))) {
      return false;
    }
    if (service != null && isShared(called, service)) {
      return false;
    }
    warn(addressee);
    return true;
  }

  /** Several services may share a servlet container or a proxy, and one may be an alias. */
  private boolean isShared(WebAddress address, String service) {
    return node.members().members().stream()
        .filter(member -> service.equalsIgnoreCase(ServiceRecord.serviceId(member)))
        .anyMatch(member -> isAt(address, member));
  }

  private static boolean isAt(WebAddress address, Member member) {
    GossipInstance instance = LaneState.instanceOf(member);
    if (instance == null) {
      return false;
    }
    ServiceRecord service = instance.service();
    String registered = service.registeredHost();
    List<WebAddress> announced = WebAddress.parseAll(ServiceRecord.addresses(member));
    return announced.contains(address)
        || (registered != null && address.equals(new WebAddress(registered, service.port())))
        || service.ports().values().stream()
            .anyMatch(port -> address.equals(new WebAddress(service.host(), port)));
  }

  private synchronized void warn(Addressee addressee) {
    if (warnings.take(System.nanoTime() - createdAt, 1)) {
      log.warn(
          "A call for {} is refused, because this is {} of the cluster {}. Its caller has an old list"
              + " of instances, after a pause or in a partition. Further ones are not logged for a"
              + " minute",
          OneLine.of(addressee.text()),
          OneLine.of(ownService.get()),
          OneLine.of(node.cluster()));
    }
  }
}
