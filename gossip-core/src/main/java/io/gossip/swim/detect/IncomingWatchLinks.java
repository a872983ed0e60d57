package io.gossip.swim.detect;

import io.gossip.swim.StreamEnd;
import io.gossip.swim.SwimStats;
import io.gossip.swim.kernel.Kernel;
import io.gossip.swim.view.Peer;
import io.gossip.wire.ProbeMessage.Ack;
import io.gossip.wire.ProbeMessage.Watch;
import io.gossip.wire.ProbeMessage.WrongTarget;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The members that watch this node, and the incoming ends of their {@link WatchLinks}. */
public final class IncomingWatchLinks {

  /**
   * The most links. Fewer members watch a node at any time, even while many join and the ring
   * changes.
   */
  public static final int MOST = 32;

  /** The number of members that each member watches, unless it is configured otherwise. */
  private static final int USUAL_LINKS = 3;

  /** The member at the other end of a link, by the handle that it sends. */
  private static final class Watcher {
    final long handle;

    /** Whether the link comes from that member's machine. */
    final boolean isProven;

    /** Whether this node has had it among the active members since the link began. */
    boolean wasActive;

    Watcher(long handle, boolean isProven) {
      this.handle = handle;
      this.isProven = isProven;
    }
  }

  private final LocalMember self;
  private final Kernel kernel;

  /** The links by stream, the oldest first. */
  private final Map<Long, Watcher> incomingLinks = new LinkedHashMap<>();

  public IncomingWatchLinks(Kernel kernel, LocalMember self) {
    this.kernel = kernel;
    this.self = self;
  }

  /** Returns whether this stream is a watch link. */
  public boolean owns(long stream) {
    return incomingLinks.containsKey(stream);
  }

  public int size() {
    return incomingLinks.size();
  }

  /**
   * Handles the request of a member to watch the target. Each member has one link: a later one
   * replaces an earlier one if it comes from the member's machine. A link from another machine is
   * accepted too. But it replaces no other link, and it is closed first when there is no room.
   */
  public void watchRequested(long now, long stream, Watch watch, long sender) {
    if (watch.target() != kernel.list.self().handle) {
      kernel.outbox.frame(now, stream, List.of(new WrongTarget(watch.nonce(), watch.target())));
      return;
    }
    closeDeparted();
    Watcher watcher = new Watcher(sender, isProven(sender, stream));
    if (watcher.isProven) {
      closeEarlier(stream, sender);
    }
    if (!incomingLinks.containsKey(stream)
        && incomingLinks.size() >= MOST
        && !closeUnproven(stream)) {
      kernel.stats.add(SwimStats.Counter.WATCHERS_REFUSED);
      kernel.output.close(stream);
      return;
    }
    incomingLinks.put(stream, watcher);
    kernel.output.keep(stream);
    kernel.outbox.frame(now, stream, List.of(new Ack(watch.nonce(), 0)));
    if (self.isLeaving()) {
      sendLeft(now, stream);
    }
  }

  /**
   * Returns whether the stream comes from the machine of the member that uses it; the port may be
   * any.
   */
  private boolean isProven(long sender, long stream) {
    Peer member = kernel.list.find(sender);
    InetSocketAddress end = kernel.output.otherEnd(stream);
    if (member == null || end == null) {
      return false;
    }
    kernel.proxy.heard(member, end);
    return member.address().getAddress().equals(end.getAddress());
  }

  private void closeEarlier(long stream, long handle) {
    for (Map.Entry<Long, Watcher> link : incomingLinks.entrySet()) {
      Watcher watcher = link.getValue();
      if (watcher.isProven && watcher.handle == handle && link.getKey() != stream) {
        close(link.getKey());
        return;
      }
    }
  }

  /**
   * Closes the oldest link that does not come from its member's machine. Returns whether there was
   * one.
   */
  private boolean closeUnproven(long stream) {
    for (Map.Entry<Long, Watcher> link : incomingLinks.entrySet()) {
      if (!link.getValue().isProven && link.getKey() != stream) {
        close(link.getKey());
        return true;
      }
    }
    return false;
  }

  private void close(long stream) {
    incomingLinks.remove(stream);
    kernel.output.close(stream);
  }

  /**
   * Closes the links of members that are gone. Their kernels may have done so already. But this
   * node does not notice that if a device on the way has forgotten the link, or if the host is
   * gone.
   */
  void closeDeparted() {
    List<Long> departed = new ArrayList<>(0);
    for (Map.Entry<Long, Watcher> link : incomingLinks.entrySet()) {
      Watcher watcher = link.getValue();
      Peer peer = kernel.list.find(watcher.handle);
      if (peer != null && peer.isActive()) {
        watcher.wasActive = true;
      } else if (peer != null || watcher.wasActive) {
        departed.add(link.getKey());
      }
    }
    departed.forEach(this::close);
  }

  /**
   * Handles the end of a link. If the member still needs the link, its kernel has closed it because
   * the process is gone.
   */
  public void closed(long now, long stream, StreamEnd how) {
    Watcher watcher = incomingLinks.remove(stream);
    Peer peer = watcher == null || !watcher.isProven ? null : kernel.list.find(watcher.handle);
    if (peer != null
        && how == StreamEnd.CLOSED
        && kernel.list.following(peer, USUAL_LINKS).contains(kernel.list.self())) {
      peer.closedLink(now);
    }
  }

  /**
   * Tells the watching members that this node leaves, so that the end of their links is no crash.
   */
  public void leave(long now) {
    for (long stream : incomingLinks.keySet()) {
      sendLeft(now, stream);
    }
  }

  private void sendLeft(long now, long stream) {
    Peer own = kernel.list.self();
    kernel.outbox.frame(now, stream, List.of(own.left()));
  }
}
