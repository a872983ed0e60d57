package io.gossip.spring.cache;

import io.gossip.MembershipListener;
import io.gossip.membership.Member;
import io.gossip.membership.Membership;
import io.gossip.membership.MembershipEvent;
import io.gossip.membership.NodeId;
import io.gossip.message.MessageListener;
import io.gossip.message.MissedMessages;
import io.gossip.message.ReceivedMessage;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Applies the evictions of other members, and clears a cache for which one may be lost. */
final class EvictionReceiver implements MessageListener, MembershipListener {

  /** The key of a member's state that says which caches it has. */
  static final String STATE_KEY = "gossip.caches";

  private static final int MAX_ANNOUNCED = 32;
  private static final String ANY = "*";

  private final SharedCaches caches;

  /** What failed members had announced, as long as the node remembers them. */
  private final Map<NodeId, String> failed = new HashMap<>();

  EvictionReceiver(SharedCaches caches) {
    this.caches = caches;
  }

  /** Returns the value for {@link #STATE_KEY}: a short hash of each name, as the state is small. */
  static String announcement(Set<String> names) {
    return names.size() > MAX_ANNOUNCED
        ? ANY
        : names.stream().map(EvictionReceiver::hash).collect(Collectors.joining(","));
  }

  @Override
  public void onMessage(ReceivedMessage message) {
    if (message.isOwn() || !message.name().equals(Eviction.MESSAGE)) {
      return;
    }
    List<Eviction> evictions = Eviction.read(message.payload());
    if (evictions == null) {
      clearAll(CacheCounts.Clear.MISSED);
      return;
    }
    for (Eviction eviction : evictions) {
      if (caches.names().contains(eviction.cache())) {
        caches.apply(eviction);
        caches.counts().received.add(eviction.count());
      }
    }
  }

  @Override
  public void onMissed(MissedMessages missed) {
    clearAll(CacheCounts.Clear.MISSED);
  }

  /**
   * A member that dies between its commit and its message leaves no gap that others could see.
   * Behind a cut, that may happen long after it was declared dead, so the end of a cut clears, too.
   */
  @Override
  public void onEvent(MembershipEvent event, Membership view) {
    Member member = event.member();
    if (event instanceof MembershipEvent.Failed && member.state().containsKey(STATE_KEY)) {
      failed.put(member.id(), member.state().get(STATE_KEY));
      clearAnnounced(failed.get(member.id()));
    } else if (event instanceof MembershipEvent.Joined) {
      clearAnnounced(failed.remove(member.id()));
    } else if (event instanceof MembershipEvent.Forgotten) {
      failed.remove(member.id());
    } else if (event instanceof MembershipEvent.Restarted restarted) {
      clearAnnounced(restarted.previous().state().get(STATE_KEY));
    } else if (event instanceof MembershipEvent.Connected) {
      clearAll(CacheCounts.Clear.MISSED);
    }
  }

  @Override
  public void onResync(Membership view, int dropped) {
    failed.clear();
    if (dropped > 0) {
      clearAll(CacheCounts.Clear.FAILURE);
    }
  }

  private void clearAnnounced(@Nullable String announced) {
    if (announced == null) {
      return;
    }
    for (String name : caches.names()) {
      if (announced.equals(ANY) || announced.contains(hash(name))) {
        clear(name, CacheCounts.Clear.FAILURE);
      }
    }
  }

  private void clearAll(CacheCounts.Clear reason) {
    caches.names().forEach(name -> clear(name, reason));
  }

  private void clear(String name, CacheCounts.Clear reason) {
    caches.apply(Eviction.clear(name));
    caches.counts().count(reason);
  }

  private static String hash(String name) {
    return HexFormat.of().toHexDigits((short) name.hashCode());
  }
}
