package io.gossip.swim.probe;

import io.gossip.membership.MemberStatus;
import io.gossip.swim.Rule;
import io.gossip.swim.SwimConfig;
import io.gossip.swim.members.Peer;
import io.gossip.swim.members.PeerSelector;
import io.gossip.swim.suspicion.PartitionHold;
import io.gossip.swim.transmit.Outbox;
import io.gossip.swim.transmit.StreamPings;
import io.gossip.wire.ProbeMessage.Ping;
import io.gossip.wire.ProbeMessage.PingReq;
import io.gossip.wire.Update;
import java.util.List;

/** Sends the pings of a probe on its three paths: directly, through relays, and over TCP. */
public final class ProbePaths {

  private final SwimConfig config;
  private final PeerSelector selector;
  private final StreamPings streams;
  private final PartitionHold hold;
  private final ProbeTimeouts times;
  private final UdpChecks udpChecks;
  private final Outbox outbox;

  public ProbePaths(
      SwimConfig config,
      PeerSelector selector,
      StreamPings streams,
      PartitionHold hold,
      ProbeTimeouts times,
      UdpChecks udpChecks,
      Outbox outbox) {
    this.config = config;
    this.selector = selector;
    this.streams = streams;
    this.hold = hold;
    this.times = times;
    this.udpChecks = udpChecks;
    this.outbox = outbox;
  }

  /**
   * Sends a direct ping. It tells a suspected member of the suspicion and a dead member of its
   * death, so that the member can refute (buddy system). In an unreachable zone the ping carries no
   * rumors, because they would count as sent.
   */
  void ping(long now, Probe probe) {
    Peer target = probe.target;
    if (hold.holds(target)) {
      outbox.sendBare(now, target.address(), new Ping(probe.nonce, target.handle));
      return;
    }
    Update news = null;
    if (target.suspicion() != null && config.has(Rule.BUDDY)) {
      news = target.suspected();
    } else if (target.status() == MemberStatus.DEAD) {
      news = new Update.Dead(target.handle, target.incarnation(), List.of());
    }
    outbox.send(now, target, news, new Ping(probe.nonce, target.handle));
  }

  /** Asks up to {@code count} other members, in different zones if possible, to ping the target. */
  void relays(long now, Probe probe, int count) {
    List<Peer> relays = selector.relays(count, probe.target);
    probe.relaysAsked += relays.size();
    probe.silentRelays.addAll(relays);
    for (int i = 0; i < relays.size(); i++) {
      outbox.send(now, relays.get(i), null, new PingReq(probe.nonce, probe.target.handle));
    }
  }

  /** Sends a ping over TCP, once per probe. */
  void stream(long now, Probe probe, StreamPings.Caller caller) {
    if (!config.streamPing() || probe.streamAsked) {
      return;
    }
    probe.streamAsked = true;
    probe.streamPending = true;
    long deadline = probe.startedAt + probe.window - 1;
    long connected = Math.min(deadline, now + times.connect(now, probe.target, probe.window));
    Peer target = probe.target;
    streams.ping(target.address(), probe.nonce, target.handle, connected, deadline, caller);
  }

  /** Notes on which path a probe was answered. */
  void answered(long now, Probe probe, boolean isDirect) {
    if (isDirect) {
      udpChecks.answeredDirectly(now, probe.target);
    } else {
      udpChecks.answeredIndirectly(now, probe.target);
    }
  }
}
