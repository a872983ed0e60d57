package io.gossip.swim.detect;

import io.gossip.membership.MemberStatus;
import io.gossip.swim.Rule;
import io.gossip.swim.kernel.Kernel;
import io.gossip.swim.kernel.PacketSizeProbes;
import io.gossip.swim.kernel.StreamPings;
import io.gossip.swim.view.Peer;
import io.gossip.wire.ProbeMessage.Ping;
import io.gossip.wire.ProbeMessage.PingReq;
import io.gossip.wire.Update;
import java.util.List;

/** Sends the pings of a probe on its three paths: directly, through relays, and over TCP. */
final class ProbePaths {

  private final Kernel kernel;
  private final PartitionHold hold;
  private final ProbeTimeouts times;
  private final UdpChecks udpChecks;
  private final PacketSizeProbes sizeProbes;

  ProbePaths(
      Kernel kernel,
      PartitionHold hold,
      ProbeTimeouts times,
      UdpChecks udpChecks,
      PacketSizeProbes sizeProbes) {
    this.sizeProbes = sizeProbes;
    this.kernel = kernel;
    this.hold = hold;
    this.times = times;
    this.udpChecks = udpChecks;
  }

  /**
   * Sends a direct ping. It tells a suspected member of the suspicion and a dead member of its
   * death, so that the member can refute (buddy system). In an unreachable zone the ping carries no
   * rumors, because they would count as sent.
   */
  void ping(long now, Probe probe) {
    Peer target = probe.target;
    if (hold.holds(target)) {
      kernel.outbox.sendBare(now, target.address(), new Ping(probe.nonce, target.handle));
      return;
    }
    Update news = null;
    if (target.suspicion() != null && kernel.config.has(Rule.BUDDY)) {
      news = target.suspected();
    } else if (target.status() == MemberStatus.DEAD) {
      news = new Update.Dead(target.handle, target.incarnation(), List.of());
    }
    kernel.outbox.send(now, target, news, new Ping(probe.nonce, target.handle));
  }

  /** Asks up to {@code count} other members, in different zones if possible, to ping the target. */
  void relays(long now, Probe probe, int count) {
    List<Peer> relays = kernel.selector.relays(count, probe.target);
    probe.relaysAsked += relays.size();
    probe.silentRelays.addAll(relays);
    for (int i = 0; i < relays.size(); i++) {
      kernel.outbox.send(now, relays.get(i), null, new PingReq(probe.nonce, probe.target.handle));
    }
  }

  /** Sends a ping over TCP, once per probe. */
  void stream(long now, Probe probe, StreamPings.Caller caller) {
    if (!kernel.config.streamPing() || probe.streamAsked) {
      return;
    }
    probe.streamAsked = true;
    probe.streamPending = true;
    long deadline = probe.startedAt + probe.window - 1;
    long connected = Math.min(deadline, now + times.connect(now, probe.target, probe.window));
    Peer target = probe.target;
    kernel.streamPings.ping(
        target.address(), probe.nonce, target.handle, connected, deadline, caller);
  }

  /** May find out whether large datagrams reach a member that has just answered. */
  void trySize(long now, Peer member) {
    sizeProbes.probeAnswered(now, member);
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
