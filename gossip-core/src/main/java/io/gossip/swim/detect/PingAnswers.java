package io.gossip.swim.detect;

import io.gossip.membership.MemberStatus;
import io.gossip.swim.kernel.Kernel;
import io.gossip.swim.view.Peer;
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
public final class PingAnswers {

  private final LocalMember self;
  private final Kernel kernel;
  private final RepliesToDeparted repliesToDeparted;
  private final Prober prober;

  PingAnswers(Kernel kernel, LocalMember self, RepliesToDeparted repliesToDeparted, Prober prober) {
    this.kernel = kernel;
    this.self = self;
    this.repliesToDeparted = repliesToDeparted;
    this.prober = prober;
  }

  /**
   * Answers a ping. The answer to a member carries rumors. Other nodes get no more bytes than they
   * sent.
   *
   * @return whether the ping was meant for this process
   */
  public boolean answer(long now, InetSocketAddress from, @Nullable Peer sender, Ping ping) {
    if (ping.target() != 0 && ping.target() != kernel.list.self().handle) {
      kernel.outbox.sendBare(now, from, new WrongTarget(ping.nonce(), ping.target()));
      return false;
    }
    if (sender != null) {
      sender.pinged();
    }
    Ack ack = new Ack(ping.nonce(), sender == null ? 0 : sender.state.version());
    if (sender != null && sender.isEchoed() && sender.status() != MemberStatus.LEFT) {
      kernel.outbox.send(
          now, sender, sender.status() == MemberStatus.DEAD ? deathOf(sender) : null, ack);
    } else {
      kernel.outbox.sendBare(now, from, ack);
      if (sender != null && sender.status() == MemberStatus.DEAD) {
        prober.probeAgain(now, sender);
      }
    }
    return true;
  }

  /**
   * Tells a sender that it is dead, has left or was replaced in this node's view. The sender then
   * refutes or takes a new generation. A reply that is longer than the received packet of {@code
   * question} bytes waits for a longer packet.
   *
   * @return whether the sender was told
   */
  public boolean tellIfDeparted(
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
      boolean told = kernel.outbox.sendWithin(now, from, reply, question);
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
