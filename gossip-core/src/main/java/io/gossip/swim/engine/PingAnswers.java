package io.gossip.swim.engine;

import io.gossip.membership.MemberStatus;
import io.gossip.swim.join.Introductions;
import io.gossip.swim.members.EngineContext;
import io.gossip.swim.members.MembershipList;
import io.gossip.swim.members.Peer;
import io.gossip.swim.probe.Prober;
import io.gossip.swim.suspicion.LocalMember;
import io.gossip.swim.transmit.Outbox;
import io.gossip.swim.transmit.RepliesToDeparted;
import io.gossip.wire.Header;
import io.gossip.wire.Message;
import io.gossip.wire.ProbeMessage.Ack;
import io.gossip.wire.ProbeMessage.Ping;
import io.gossip.wire.ProbeMessage.WrongTarget;
import io.gossip.wire.Update;
import java.net.InetSocketAddress;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Answers pings, and tells senders that have departed in this node's view that they have. */
final class PingAnswers {

  private final LocalMember self;
  private final MembershipList list;
  private final RepliesToDeparted repliesToDeparted;
  private final Prober prober;
  private final Introductions introductions;
  private final Outbox outbox;

  PingAnswers(
      EngineContext context,
      LocalMember self,
      RepliesToDeparted repliesToDeparted,
      Prober prober,
      Introductions introductions,
      Outbox outbox) {
    this.self = self;
    this.list = context.list();
    this.repliesToDeparted = repliesToDeparted;
    this.prober = prober;
    this.introductions = introductions;
    this.outbox = outbox;
  }

  /**
   * Answers a ping. The answer to a member carries rumors. Other nodes get no more bytes than they
   * sent.
   */
  void answer(long now, InetSocketAddress from, Header header, @Nullable Peer sender, Ping ping) {
    if (ping.target() != 0 && ping.target() != list.self().handle) {
      outbox.sendBare(now, from, new WrongTarget(ping.nonce(), ping.target()));
      introductions.pingedForPreviousProcess(now, from, header.sender());
      return;
    }
    if (sender != null) {
      sender.pinged();
    }
    Ack ack = new Ack(ping.nonce(), sender == null ? 0 : sender.state.version());
    if (sender != null && sender.isEchoed() && sender.status() != MemberStatus.LEFT) {
      outbox.send(now, sender, sender.status() == MemberStatus.DEAD ? deathOf(sender) : null, ack);
    } else {
      outbox.sendBare(now, from, ack);
      if (sender != null && sender.status() == MemberStatus.DEAD) {
        prober.probeAgain(now, sender);
      }
    }
  }

  /**
   * Tells a sender that it is dead, has left or was replaced in this node's view. The sender then
   * refutes or takes a new generation. A reply that is longer than the received packet of {@code
   * question} bytes waits for a longer packet.
   *
   * @return whether the sender was told
   */
  boolean tellIfDeparted(
      long now, InetSocketAddress from, Header header, int question, boolean asks) {
    if (self.isLeaving()) {
      return false;
    }
    if (!asks && repliesToDeparted.wasTold(now, header.sender())) {
      return false;
    }
    Message reply =
        repliesToDeparted.replyTo(now, from, header.sender(), header.incarnation(), asks);
    if (reply != null) {
      boolean told = outbox.sendWithin(now, from, reply, question);
      if (told) {
        repliesToDeparted.told(now, header.sender());
      }
      return told;
    }
    Peer owner = repliesToDeparted.ownerToProbe(now, header.sender());
    if (owner != null) {
      prober.probeAgain(now, owner); // before the next packet of the old process
    }
    return false;
  }

  private static Update.Dead deathOf(Peer sender) {
    return new Update.Dead(sender.handle, sender.incarnation(), List.of());
  }
}
