package io.gossip.swim.detect;

import io.gossip.swim.StreamEnd;
import io.gossip.swim.SwimStats.Counter;
import io.gossip.swim.kernel.Alarm;
import io.gossip.swim.kernel.Kernel;
import io.gossip.swim.kernel.Streams;
import io.gossip.swim.kernel.Timers;
import io.gossip.swim.view.Peer;
import io.gossip.swim.view.Suspicion;
import io.gossip.wire.ProbeMessage.Watch;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Opens watch links: streams to the members that follow this node in the ring of handles. In the
 * same way, each member is watched by those before it. When a process is killed, its kernel closes
 * its streams at once; when a process is paused or the network is cut, the streams stay open. So a
 * link that ends without a leave message is a reason to probe the member at once, and no more than
 * that: {@link Prober} and {@code Suspicions} decide what the result means.
 *
 * <p>An idle link carries only the keep-alive packets of the two kernels.
 */
public final class WatchLinks implements Streams.Owner {

  private static final long TEND_NANOS = 1_000_000_000L;

  /**
   * When a process has ended, the members behind it may have ended too, and lost their watchers.
   */
  private static final long HURRIED_TEND_NANOS = 50_000_000L;

  private static final long HURRY_NANOS = 2_000_000_000L;
  private static final long FIRST_PAUSE_NANOS = 1_000_000_000L;
  private static final int LONGEST_PAUSE = 5; // doublings: 32 s

  /** A link that lasted at least this long was stable: its end counts as the first failure. */
  private static final long STEADY_NANOS = 5_000_000_000L;

  private static final class Link {
    final Peer target;
    final InetSocketAddress from;
    final InetSocketAddress to;
    final long nonce;
    long askedAt;
    boolean reached;
    boolean up;
    long upSince;

    Link(Peer self, Peer target, long nonce) {
      this.target = target;
      this.from = self.address();
      this.to = target.address();
      this.nonce = nonce;
    }

    /**
     * Returns whether the address of one end has changed since. The link is silent then, and
     * neither side sees it end.
     */
    boolean isLost(Peer self) {
      return !from.equals(self.address()) || !to.equals(target.address());
    }
  }

  /** The pause after a link has failed. It doubles with each failure. */
  private record Pause(int doublings, long until) {}

  private final int wanted;
  private final long timeout;
  private final Kernel kernel;
  private final PartitionHold hold;
  private final Prober prober;
  private final IncomingWatchLinks incomingLinks;
  private final TcpChecks tcpChecks;

  private final Map<Long, Link> links = new LinkedHashMap<>(); // by stream
  private final Map<Long, Pause> pauses = new LinkedHashMap<>(); // by handle
  private long firstTick;
  private final Alarm nextLook;
  private long hurryUntil = Long.MIN_VALUE;
  private long viewSeen;
  private int incomingSeen;
  private int targetCount;

  public WatchLinks(
      Kernel kernel,
      PartitionHold hold,
      Prober prober,
      IncomingWatchLinks incomingLinks,
      TcpChecks tcpChecks) {
    this.kernel = kernel;
    this.wanted = kernel.config.watchLinks();
    this.timeout = 2 * kernel.config.probeInterval().toNanos();
    this.hold = hold;
    this.prober = prober;
    this.incomingLinks = incomingLinks;
    this.tcpChecks = tcpChecks;
    this.nextLook = kernel.timers.alarm(Timers.Scope.WHILE_STAYING, this::tick);
  }

  /** Returns the number of links, open or opening. */
  public int size() {
    return links.size();
  }

  /** Returns the number of open links, up to the number that there should be. */
  public int up() {
    int up = 0;
    for (Link link : links.values()) {
      up += link.up ? 1 : 0;
    }
    return Math.min(up, wanted);
  }

  /** Returns the number of links that there should be. */
  public int wanted() {
    return Math.min(wanted, kernel.list.activeCount() - 1);
  }

  public boolean owns(long stream) {
    return links.containsKey(stream);
  }

  /**
   * Starts after a random time, so that nodes that started together do not open their links
   * together.
   */
  public void begin(long now) {
    firstTick = now + (wanted > 0 ? kernel.random.nextLong(TEND_NANOS) : 0);
  }

  /**
   * Sets the timer for the next look at the links, unless all are as they should be. It has to be
   * called after every input.
   */
  public void arm(long now) {
    boolean isUpToDate =
        kernel.list.version() == viewSeen
            && incomingLinks.size() == incomingSeen
            && links.size() == targetCount;
    if (wanted == 0 || isUpToDate) {
      return;
    }
    long period = now < hurryUntil ? HURRIED_TEND_NANOS : TEND_NANOS;
    nextLook.notAfter(now + period - Math.floorMod(now - firstTick, period));
  }

  private void tick(long now) {

    viewSeen = kernel.list.version();
    incomingSeen = incomingLinks.size();
    updateLinks(now);
    incomingLinks.closeDeparted();
  }

  /** Closes links to members that no longer follow this node, and opens those that are missing. */
  private void updateLinks(long now) {
    List<Peer> following = targets();
    targetCount = following.size();
    links
        .entrySet()
        .removeIf(link -> {
          boolean ends =
              !following.contains(link.getValue().target)
                  || link.getValue().isLost(kernel.list.self());
          if (ends) {
            kernel.streams.close(link.getKey());
          }
          return ends;
        });
    tcpChecks.retain(following);
    pauses.keySet().removeIf(handle -> !following.contains(kernel.list.find(handle)));
    for (int i = 0; i < following.size(); i++) {
      Peer target = following.get(i);
      if (!hold.holds(target) && !isLinked(target) && !isPaused(now, target)) {
        open(now, target);
      }
    }
  }

  /**
   * Returns the members to watch. For each one in an unreachable zone there is a further one, so
   * that the members on this side of a cut watch each other. The same holds for each one whose
   * crash still waits for a second observer.
   */
  private List<Peer> targets() {
    Set<Peer> targets = new LinkedHashSet<>(kernel.list.following(kernel.list.self(), wanted));
    targets.addAll(
        kernel.list.following(
            kernel.list.self(), wanted, peer -> !hold.holds(peer) && !wasFoundCrashed(peer)));
    return new ArrayList<>(targets);
  }

  private static boolean wasFoundCrashed(Peer peer) {
    Suspicion running = peer.suspicion();
    return running != null && running.isFoundHere();
  }

  private boolean isLinked(Peer target) {
    for (Link link : links.values()) {
      if (link.target == target) {
        return true;
      }
    }
    return false;
  }

  private boolean isPaused(long now, Peer target) {
    Pause pause = pauses.get(target.handle);
    return pause != null && now < pause.until;
  }

  private void open(long now, Peer target) {
    kernel.stats.add(Counter.LINKS_OPENED);
    long stream = kernel.streams.next(this);
    links.put(stream, new Link(kernel.list.self(), target, kernel.random.nextLong()));
    kernel.timers.always(now + timeout, then -> timedOut(then, stream));
    kernel.streams.connect(stream, target.address());
  }

  @Override
  public void reached(long stream) {
    Link link = links.get(stream);
    if (link != null) {
      link.reached = true;
      tcpChecks.end(link.target);
    }
  }

  @Override
  public void connected(long now, long stream) {
    reached(stream);
    Link link = links.get(stream);
    if (link != null) {
      link.askedAt = now;
      kernel.output.keep(stream);
      kernel.outbox.frame(now, stream, List.of(new Watch(link.nonce, link.target.handle)));
    }
  }

  /** Handles an answer; returns whether it belongs to one of these links. */
  public boolean answered(long now, long stream, long nonce, long sender) {
    Link link = links.get(stream);
    if (link == null || link.nonce != nonce) {
      return false;
    }
    if (sender == link.target.handle) {
      link.up = true;
      link.upSince = now;

      kernel.roundTrips.sample(link.target, now - link.askedAt);
      kernel.streamPings.tcpWorks();
    } else {
      end(now, stream);
      kernel.streams.close(stream);
      prober.urgent(now, link.target); // another process is there
    }
    return true;
  }

  @Override
  public void closed(long now, long stream, StreamEnd how) {
    Link link = end(now, stream);
    if (link == null) {
      return;
    }
    if (link.up && link.target.isActive()) {
      kernel.stats.add(Counter.LINKS_LOST);
      kernel.trails.linkLost(now, link.target, now - link.upSince);
      if (how == StreamEnd.CLOSED) {
        link.target.closedLink(now);
      }
    }
    if (link.up || how == StreamEnd.REFUSED) {
      if (link.target.isActive()) {
        hurryUntil = now + HURRY_NANOS;
      }
      prober.urgent(now, link.target);
    }
  }

  void timedOut(long now, long stream) {
    Link link = links.get(stream);
    if (link != null && !link.up) {
      end(now, stream);
      kernel.streams.close(stream);
    }
  }

  private @Nullable Link end(long now, long stream) {
    Link link = links.remove(stream);
    if (link == null) {
      return null;
    }
    boolean steady = link.up && now - link.upSince >= STEADY_NANOS;
    Pause before = steady ? null : pauses.get(link.target.handle);
    int doublings = before == null ? 0 : Math.min(before.doublings + 1, LONGEST_PAUSE);
    pauses.put(link.target.handle, new Pause(doublings, now + (FIRST_PAUSE_NANOS << doublings)));
    if (!link.reached) {
      tcpChecks.connectionFailed(now, link.target);
    }
    return link;
  }
}
