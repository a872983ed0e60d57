package io.gossip.swim.engine;

import io.gossip.swim.SwimStats;
import io.gossip.swim.SwimStats.Counter;
import io.gossip.swim.SwimStats.Drop;
import io.gossip.swim.members.Convergence;
import io.gossip.swim.members.EngineContext;
import io.gossip.swim.members.MembershipList;
import io.gossip.swim.members.PacketOrigin;
import io.gossip.swim.members.Peer;
import io.gossip.swim.members.PendingPings;
import io.gossip.swim.probe.Prober;
import io.gossip.swim.probe.Relays;
import io.gossip.swim.suspicion.IdConflictCheck;
import io.gossip.swim.suspicion.LocalMember;
import io.gossip.swim.sync.Reconnecting;
import io.gossip.wire.Header;
import io.gossip.wire.JoinMessage.JoinRefused;
import io.gossip.wire.MalformedPacketException;
import io.gossip.wire.Message;
import io.gossip.wire.Packet;
import io.gossip.wire.PacketReader;
import io.gossip.wire.ProbeMessage.Ack;
import io.gossip.wire.ProbeMessage.Nack;
import io.gossip.wire.ProbeMessage.Ping;
import io.gossip.wire.ProbeMessage.PingReq;
import io.gossip.wire.ProbeMessage.RelayedAck;
import io.gossip.wire.ProbeMessage.WrongTarget;
import io.gossip.wire.Protocol;
import io.gossip.wire.RefusalReason;
import io.gossip.wire.UnreachableZone;
import io.gossip.wire.Update;
import io.gossip.wire.ViewFilter;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Handles received datagrams: reads the packet, records the contact with the sender, and passes
 * each message to the class that handles it. A ping is answered last, so an ack means that the
 * whole packet was applied.
 */
final class Receiver {

  private final PacketReader reader;
  private final LocalMember self;
  private final IdConflictCheck idConflict;
  private final MembershipList list;
  private final Addressing addressing;
  private final MemberNews news;
  private final PingAnswers pingAnswers;
  private final Prober prober;
  private final Relays relays;
  private final Reconnecting reconnecting;
  private final RepairReceiver repairs;

  private final PacketOrigin source;
  private final Convergence convergence;
  private final BroadcastReceiver broadcasts;
  private final PendingPings pings;
  private final SwimStats stats;

  Receiver(
      EngineContext context,
      LocalMember self,
      IdConflictCheck idConflict,
      Addressing addressing,
      MemberNews news,
      PingAnswers pingAnswers,
      Prober prober,
      Relays relays,
      Reconnecting reconnecting,
      RepairReceiver repairs,
      BroadcastReceiver broadcasts,
      PacketOrigin source,
      Convergence convergence) {
    this.reader = new PacketReader(Header.clusterHash(context.config().cluster()), Protocol.RANGE);
    this.self = self;
    this.idConflict = idConflict;
    this.list = context.list();
    this.addressing = addressing;
    this.news = news;
    this.pingAnswers = pingAnswers;
    this.prober = prober;
    this.relays = relays;
    this.reconnecting = reconnecting;
    this.repairs = repairs;
    this.broadcasts = broadcasts;
    this.source = source;
    this.convergence = convergence;
    this.pings = context.pings();
    this.stats = context.stats();
  }

  /**
   * Reads a packet. Returns {@code null} and counts the refusal if the bytes are no packet for this
   * node.
   *
   * @param ownAllowed whether the packet may come from this node itself, as when it joins itself
   */
  @Nullable Packet read(ByteBuffer bytes, boolean ownAllowed) {
    try {
      Packet packet = reader.read(bytes);
      if (!ownAllowed && packet.header().sender() == list.self().handle) {
        stats.drop(Drop.OWN);
        return null;
      }
      stats.add(Counter.PACKETS_HANDLED);
      stats.add(Counter.MESSAGES_SKIPPED, packet.skipped());
      stats.add(Counter.MESSAGES_LOST, packet.lost());
      for (int i = 0; i < packet.messages().size(); i++) {
        stats.received(packet.messages().get(i).type(), 1);
      }
      return packet;
    } catch (MalformedPacketException malformed) {
      stats.drop(
          switch (malformed.reason()) {
            case MALFORMED -> Drop.MALFORMED;
            case CHECKSUM -> Drop.CHECKSUM;
            case VERSION -> Drop.VERSION;
            case CLUSTER -> Drop.CLUSTER;
          });
      return null;
    }
  }

  void datagram(long now, InetSocketAddress from, ByteBuffer bytes) {
    int length = bytes.remaining();
    Packet packet = read(bytes, false);
    if (packet == null) {
      return;
    }
    Header header = packet.header();
    Peer sender = knownAt(header.sender(), from);
    source.datagram(now, from, header.sender(), sender);
    boolean isOnlyNews = broadcasts.isOnlyNews(packet.messages());
    if (sender != null) {
      news.heard(now, sender, header, isOnlyNews);
    }
    Addressing.Meant meant = addressing.check(packet);
    List<Message> messages = packet.messages();
    @Nullable Ping ping = null;
    boolean answers = false;

    for (int i = 0; i < messages.size(); i++) {
      Message message = messages.get(i);
      if (message instanceof Ping asked) {
        ping = asked;
      } else if (message instanceof Update update && !addressing.allows(meant, update)) {
        stats.drop(Drop.UNKNOWN);
      } else if (message instanceof ViewFilter) { // the sender's record may have come just now
        handle(now, from, knownAt(header.sender(), from), header, message);
      } else if (!broadcasts.handles(message)) {
        answers |= message instanceof Ack;
        handle(now, from, sender, header, message);
      }
    }
    if (broadcasts.confirmUnknownLeave(now, from, messages)) {
      return;
    }
    // A process with a new address or generation is known only from the record in its own packet.
    Peer known = sender == null && isOnlyNews ? knownAt(header.sender(), from) : sender;
    broadcasts.packet(now, known, messages);
    if (isOnlyNews && known != null) {
      return; // views differ while news is on its way, and a range gets no second answer
    }
    if (sender != null && !answers) {
      boolean probes = !messages.isEmpty() && messages.get(0) instanceof Ping; // else a repair
      convergence.heard(now, sender, header.viewHash(), probes);
    }
    boolean told =
        (ping == null || sender == null)
            && pingAnswers.tellIfDeparted(now, from, header, length, ping != null);
    if (ping != null && !told) {
      pingAnswers.answer(now, from, header, sender, ping);
    }
    if (sender != null && sender.isActive() && !self.isLeaving()) {
      news.compareViews(now, sender, header.pulls(), ping == null);
    }
  }

  /**
   * Handles a datagram while this node is silent because another process has its id. Only an answer
   * of that process counts.
   */
  void whileSilent(InetSocketAddress from, ByteBuffer bytes) {
    if (!idConflict.isAwaited()) {
      stats.drop(Drop.SILENT);
      return;
    }
    Packet packet = read(bytes, false);
    if (packet == null) {
      return;
    }
    for (Message message : packet.messages()) {
      if (message instanceof Ack ack) {
        idConflict.acked(ack.nonce(), packet.header().sender(), from);
      }
    }
  }

  /** Returns the member with this handle, if the packet comes from its address. */
  private @Nullable Peer knownAt(long handle, InetSocketAddress from) {
    Peer peer = list.find(handle);
    return peer != null && peer.address().equals(from) ? peer : null;
  }

  private void handle(
      long now, InetSocketAddress from, @Nullable Peer sender, Header header, Message message) {
    if (message instanceof Update update) {
      news.update(now, sender, update);
    } else if (message instanceof Ack ack) {
      acked(now, from, sender, header, ack);
    } else if (message instanceof WrongTarget wrong) {
      reconnecting.newProcessAnswered(now, from, header.sender());
      // Where members sign, any node that knows the nonce could send this, so only TCP counts.
      expect(!news.mustBeSigned() && prober.wrongTarget(now, wrong.nonce(), from));
    } else if (message instanceof JoinRefused refusal && sender != null && sender.isActive()) {
      refused(now, from, refusal);
    } else if (sender == null || !sender.isActive()) {
      stats.drop(Drop.UNKNOWN);
    } else if (message instanceof UnreachableZone zone) {
      news.unreachable(now, zone);
    } else if (message instanceof PingReq request) {
      relays.requested(now, sender, request);
    } else if (message instanceof RelayedAck ack) {
      expect(prober.relayAcked(now, ack.nonce(), sender, ack.target()));
    } else if (message instanceof Nack nack) {
      expect(prober.nacked(now, nack.nonce(), sender));
    } else {
      expect(repairs.handle(now, sender, header, message));
    }
  }

  private void acked(
      long now, InetSocketAddress from, @Nullable Peer sender, Header header, Ack ack) {
    PendingPings.Answer answer =
        new PendingPings.Answer(ack.nonce(), sender, header.sender(), from, ack.held());
    PendingPings.Result result = pings.acked(now, answer);
    if (result == PendingPings.Result.REPAIRED) {
      return; // it has what it was just sent: no sample
    }
    boolean expected = result != PendingPings.Result.UNEXPECTED;
    if (expected && sender != null) {
      convergence.answered(now, sender, ack.held(), result == PendingPings.Result.SAMPLE);
      if (result == PendingPings.Result.PROOF) { // otherwise another node may have sent it
        source.markProven();
      }
    }
    expect(expected);
  }

  /**
   * Takes a higher generation, because a member remembers a newer process with this id that has
   * ended.
   */
  private void refused(long now, InetSocketAddress from, JoinRefused refusal) {
    boolean expected =
        refusal.reason() == RefusalReason.STALE_GENERATION
            && !news.mustBeSigned() // any node could force new generations with it
            && !self.isLeaving()
            && !self.isFuture(now, refusal.generation());
    if (expected) {
      self.renew(now, refusal.generation(), from);
    }
    expect(expected);
  }

  private void expect(boolean expected) {
    if (!expected) {
      stats.drop(Drop.UNEXPECTED);
    }
  }
}
