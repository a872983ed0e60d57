package io.gossip.addon.registry.protocol;

import io.gossip.swim.extension.ExtensionHost;
import io.gossip.swim.kernel.Kernel;
import io.gossip.swim.view.Peer;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The members to which this node passes leases on. Its two successors in the order of handles make
 * sure that all members are reached, and a random member makes that fast.
 */
final class LeaseLinks {
  private static final int SUCCESSORS = 2;
  private static final int MOST_TRIED_SUCCESSORS = 8;

  /** In time, a member that its predecessors cannot reach is picked by another one. */
  private static final int REPICK_SECONDS = 30;

  private final ExtensionHost host;
  private final Kernel kernel;
  private final LeaseTable table;
  private final Trust trust;
  private final Map<Peer, LeaseLink> links = new LinkedHashMap<>();
  private @Nullable Peer picked;
  private long pickedAt;

  LeaseLinks(ExtensionHost host, LeaseTable table, Trust trust) {
    this.kernel = host.kernel();
    this.host = host;
    this.table = table;
    this.trust = trust;
  }

  /** Adds and ends links, so that they suit the present members. */
  void choose() {
    Set<Peer> wanted = new LinkedHashSet<>();
    if (!table.isEmpty()) {
      addSuccessors(wanted);
      addRandom(wanted);
    }
    links.values().stream().filter(link -> !wanted.contains(link.member)).forEach(LeaseLink::end);
    links.keySet().retainAll(wanted);
    wanted.forEach(member -> links.putIfAbsent(member, new LeaseLink(host, table, member)));
  }

  /** Has a changed lease sent to all but the member from which it has come. */
  void offer(String key, @Nullable Peer source) {
    if (links.isEmpty()) {
      choose();
    }
    for (LeaseLink link : links.values()) {
      if (link.member != source) {
        link.offer(key);
      }
    }
  }

  void proceed(long now) {
    links.values().forEach(link -> link.proceed(now));
  }

  boolean isEmpty() {
    return links.isEmpty();
  }

  /** Returns whether this node is probably on the small side of a cut. */
  boolean areMostFailing() {
    return 2 * links.values().stream().filter(LeaseLink::isFailing).count() > links.size();
  }

  @Nullable LeaseLink to(Peer member) {
    return links.get(member);
  }

  private void addSuccessors(Set<Peer> wanted) {
    int sound = 0;
    for (Iterable<Peer> part :
        List.of(kernel.list.kept(kernel.list.self().handle), kernel.list.kept(0))) {
      for (Peer each : part) {
        if (each == kernel.list.self()
            || sound == SUCCESSORS
            || wanted.size() == MOST_TRIED_SUCCESSORS) {
          return;
        }
        if (canTake(each)) {
          wanted.add(each);
          sound += isFailing(each) ? 0 : 1;
        }
      }
    }
  }

  private void addRandom(Set<Peer> wanted) {
    long age = table.second() - pickedAt;
    if (picked == null || !canTake(picked) || age >= (isFailing(picked) ? 1 : REPICK_SECONDS)) {
      picked =
          host
              .kernel()
              .selector
              .pickRare(1, each -> canTake(each) && !wanted.contains(each))
              .stream()
              .findFirst()
              .orElse(null);
      pickedAt = table.second();
    }
    if (picked != null) {
      wanted.add(picked);
    }
  }

  private boolean canTake(Peer member) {
    return member.isActive()
        && kernel.list.find(member.handle) == member
        && trust.trusts(member.member);
  }

  private boolean isFailing(Peer member) {
    LeaseLink link = links.get(member);
    return link != null && link.isFailing();
  }
}
