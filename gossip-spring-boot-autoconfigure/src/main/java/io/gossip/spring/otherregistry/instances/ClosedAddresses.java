package io.gossip.spring.otherregistry.instances;

import io.gossip.membership.Identity;
import io.gossip.spring.discovery.WebAddress;
import io.gossip.spring.loadbalancer.calls.Callee;
import io.gossip.spring.loadbalancer.portcheck.PortProbe;
import io.gossip.spring.support.tasks.Background;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Addresses that another registry still lists after their member has departed. Each address is
 * tried once a second by opening a connection, so that no call is lost on it. When that succeeds,
 * the address is open again. Thread-safe.
 */
public final class ClosedAddresses {

  /**
   * Maximum number of remembered addresses. Beyond it, the one that was closed longest ago is
   * dropped.
   */
  static final int MAX_ADDRESSES = 1024;

  private static final Duration PAUSE = Duration.ofSeconds(1);
  private static final Duration TIMEOUT = Duration.ofMillis(500);

  private static final Logger log = LoggerFactory.getLogger(ClosedAddresses.class);

  /**
   * The state of one address.
   *
   * @param departed the member that has departed from there
   * @param isOpen whether a connection has succeeded since then
   */
  private record Finding(Identity departed, boolean isOpen) {}

  private final Predicate<WebAddress> listed;
  private final Consumer<WebAddress> reopened;
  private final UnaryOperator<List<WebAddress>> accepting;
  private final Background background = new Background("gossip-closed-addresses");
  private final LinkedHashMap<WebAddress, Finding> findings = new LinkedHashMap<>();
  private volatile Set<WebAddress> current = Set.of();

  /**
   * Creates the list without any address.
   *
   * @param registries an address that none of them lists any more is dropped
   * @param reopened receives each address that accepts connections again
   */
  public ClosedAddresses(OtherRegistries registries, Consumer<WebAddress> reopened) {
    this(registries::isListed, reopened, ClosedAddresses::accepting);
  }

  ClosedAddresses(
      Predicate<WebAddress> listed,
      Consumer<WebAddress> reopened,
      UnaryOperator<List<WebAddress>> accepting) {
    this.listed = listed;
    this.reopened = reopened;
    this.accepting = accepting;
  }

  /** Returns the closed addresses. The set is the same object as long as they do not change. */
  Set<WebAddress> current() {
    return current;
  }

  /** Plans the next round, unless one is planned. */
  private void tryAllSoon() {
    if (!current.isEmpty()) {
      background.once(this::tryAll, PAUSE);
    }
  }

  /**
   * Returns whether the address is closed since this member departed from it. It counts as closed
   * until a connection succeeds.
   */
  synchronized boolean isClosedSince(WebAddress address, Identity departed) {
    Finding finding = findings.get(address);
    if (finding == null || !departed.equals(finding.departed)) {
      close(address, departed);
      return true;
    }
    return !finding.isOpen;
  }

  private synchronized void close(WebAddress address, Identity departed) {
    Finding former = findings.remove(address);
    if (former == null && findings.size() >= MAX_ADDRESSES) {
      findings.remove(findings.keySet().iterator().next());
    }
    findings.put(address, new Finding(departed, false));
    updateCurrent();
    background.start();
    tryAllSoon();
  }

  private void updateCurrent() {
    Set<WebAddress> closed =
        findings.entrySet().stream()
            .filter(each -> !each.getValue().isOpen)
            .map(Map.Entry::getKey)
            .collect(Collectors.toUnmodifiableSet());
    if (!closed.equals(current)) {
      current = closed;
    }
  }

  /** Tries all closed addresses once. */
  void tryAll() {
    List<WebAddress> all;
    synchronized (this) {
      findings.keySet().removeIf(listed.negate());
      updateCurrent();
      all = List.copyOf(current);
    }
    try {
      accepting.apply(all).forEach(this::open);
    } finally {
      tryAllSoon();
    }
  }

  private void open(WebAddress address) {
    synchronized (this) {
      findings.computeIfPresent(address, (key, was) -> new Finding(was.departed, true));
      updateCurrent();
    }
    log.info("{} accepts connections again and is called again", address);
    reopened.accept(address);
  }

  /** Tries all at once. */
  static List<WebAddress> accepting(List<WebAddress> all) {
    List<Callee> ports =
        all.stream()
            .map(each -> new Callee(each.identity(), "", each.host(), each.port()))
            .toList();
    Map<Callee, PortProbe.Result> results = PortProbe.check(ports, TIMEOUT);
    return ports.stream()
        .filter(each -> results.get(each) == PortProbe.Result.OPEN)
        .map(each -> new WebAddress(each.host(), each.port()))
        .toList();
  }

  void destroy() {
    background.stop();
  }
}
