package io.gossip.swim.engine;

import io.gossip.swim.SwimStats.Counter;
import io.gossip.swim.SwimStats.Drop;
import io.gossip.swim.detect.Detector;
import io.gossip.swim.explain.Diagnosis;
import io.gossip.swim.extension.Extension;
import io.gossip.swim.join.Joins;
import io.gossip.swim.kernel.Kernel;
import io.gossip.swim.kernel.Requests;
import io.gossip.swim.spread.News;
import io.gossip.swim.spread.Spreader;
import io.gossip.swim.view.Peer;
import io.gossip.wire.AddOnMessage;
import io.gossip.wire.Header;
import io.gossip.wire.JoinMessage;
import io.gossip.wire.JoinMessage.JoinRefused;
import io.gossip.wire.MalformedPacketException;
import io.gossip.wire.Message;
import io.gossip.wire.Packet;
import io.gossip.wire.PacketReader;
import io.gossip.wire.ProbeMessage;
import io.gossip.wire.ProbeMessage.Ack;
import io.gossip.wire.ProbeMessage.Ping;
import io.gossip.wire.ProbeMessage.WrongTarget;
import io.gossip.wire.Protocol;
import io.gossip.wire.RangeMessage;
import io.gossip.wire.RangeMessage.Range;
import io.gossip.wire.RangeMessage.RangeAck;
import io.gossip.wire.RefusalReason;
import io.gossip.wire.RepairMessage;
import io.gossip.wire.UnreachableZone;
import io.gossip.wire.Update;
import io.gossip.wire.ViewFilter;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Handles received datagrams: reads the packet, records the contact with the sender, and passes
 * each message to the part that handles it. A ping is answered last, so an ack means that the whole
 * packet was applied.
 */
final class Receiver {

  /** What a datagram is for. That decides what happens after its messages. */
  private enum Kind {
    PING,
    /** It has an ack. */
    ANSWER,
    /** It belongs to a broadcast or an add-on. Its sender may have departed; it still counts. */
    NEWS,
    /** Gossip, a repair, or the business of a relay. */
    OTHER
  }

  private final Kernel kernel;
  private final Detector detector;
  private final Joins joins;
  private final Spreader spreader;
  private final Extensions extensions;
  private final Diagnosis diagnosis;
  private final PacketReader reader;
  private final Addressing addressing;

  Receiver(
      Kernel kernel,
      Detector detector,
      Joins joins,
      Spreader spreader,
      Extensions extensions,
      Diagnosis diagnosis) {
    this.kernel = kernel;
    this.detector = detector;
    this.joins = joins;
    this.spreader = spreader;
    this.extensions = extensions;
    this.diagnosis = diagnosis;
    this.reader = new PacketReader(Header.clusterHash(kernel.config.cluster()), Protocol.RANGE);
    this.addressing = new Addressing(kernel, joins.proofs);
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
      if (!ownAllowed && packet.header().sender() == kernel.list.self().handle) {
        kernel.stats.drop(Drop.OWN);
        return null;
      }
      kernel.stats.add(Counter.PACKETS_HANDLED);
      kernel.stats.add(Counter.MESSAGES_SKIPPED, packet.skipped());
      kernel.stats.add(Counter.MESSAGES_LOST, packet.lost());
      for (int i = 0; i < packet.messages().size(); i++) {
        kernel.stats.received(packet.messages().get(i).type(), 1);
      }
      return packet;
    } catch (MalformedPacketException malformed) {
      kernel.stats.drop(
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
    List<Message> messages = packet.messages();
    Ping ping = last(messages, Ping.class);
    Kind kind = ping != null ? Kind.PING : kindOf(messages);
    Peer sender = knownAt(header.sender(), from);
    kernel.origin.datagram(now, from, header.sender(), sender);
    if (sender != null) {
      detector.news.heard(now, sender, header, kind == Kind.NEWS);
    }
    Addressing.Meant meant = addressing.check(packet, ping);
    for (Message message : messages) {
      if (message instanceof Update update && !addressing.allows(meant, update)) {
        kernel.stats.drop(Drop.UNKNOWN);
      } else {
        // A filter may follow the first record of its sender.
        handle(
            now,
            from,
            message instanceof ViewFilter ? knownAt(header.sender(), from) : sender,
            header,
            message);
      }
    }

    if (kind == Kind.NEWS && confirmUnknownLeave(now, from, messages)) {
      return;
    }
    // A process with a new address or generation is known only from the record in its own packet.
    Peer known = sender == null && kind == Kind.NEWS ? knownAt(header.sender(), from) : sender;
    passOn(now, known, messages);
    if (kind == Kind.NEWS && known != null) {
      return; // views differ while news is on its way, and a range gets no second answer
    }
    if (sender != null && kind != Kind.ANSWER) {
      boolean isProbe = kind == Kind.PING && messages.getFirst() instanceof Ping; // else a repair
      kernel.convergence.heard(now, sender, header.viewHash(), isProbe);
    }
    boolean isTold =
        (ping == null || sender == null)
            && detector.pingAnswers.tellIfDeparted(now, from, header, length, ping != null);
    if (ping != null && !isTold && !detector.pingAnswers.answer(now, from, sender, ping)) {
      joins.introductions.pingedForPreviousProcess(now, from, header.sender());
    }
    if (sender != null && sender.isActive() && !detector.self.isLeaving()) {
      spreader.compareViews(now, sender, header.pulls(), kind != Kind.PING);
    }
  }

  /**
   * Handles a datagram while this node is silent because another process has its id. Only an answer
   * of that process counts.
   */
  void whileSilent(long now, InetSocketAddress from, ByteBuffer bytes) {
    if (!detector.idConflict.isAwaited()) {
      kernel.stats.drop(Drop.SILENT);
      return;
    }
    Packet packet = read(bytes, false);
    if (packet == null) {
      return;
    }
    for (Message message : packet.messages()) {
      if (message instanceof Ack ack && detector.idConflict.awaits(ack.nonce())) {
        acked(now, from, null, packet.header(), ack);
      }
    }
  }

  private static Kind kindOf(List<Message> messages) {
    Message last = messages.isEmpty() ? null : messages.getLast();
    if (last instanceof RangeMessage || last instanceof AddOnMessage) {
      return Kind.NEWS;
    }
    return last(messages, Ack.class) == null ? Kind.OTHER : Kind.ANSWER;
  }

  private static <M extends Message> @Nullable M last(List<Message> messages, Class<M> type) {
    for (int i = messages.size() - 1; i >= 0; i--) {
      if (type.isInstance(messages.get(i))) {
        return type.cast(messages.get(i));
      }
    }
    return null;
  }

  /** Returns the member with this handle, if the packet comes from its address. */
  private @Nullable Peer knownAt(long handle, InetSocketAddress from) {
    Peer peer = kernel.list.find(handle);
    return peer != null && peer.address().equals(from) ? peer : null;
  }

  private void handle(
      long now, InetSocketAddress from, @Nullable Peer sender, Header header, Message message) {
    switch (message) {
      case Update update -> update(now, sender, update);
      case Ack ack -> acked(now, from, sender, header, ack);
      case WrongTarget(long nonce, _) -> {
        spreader.reconnecting.newProcessAnswered(now, from, header.sender());
        // Where members sign, any node that knows the nonce could send this, so only TCP counts.
        expect(!kernel.signatures.areRequired() && detector.prober.wrongTarget(now, nonce, from));
      }
      case Ping _, RangeMessage _, AddOnMessage _ -> {} // when all updates have been applied
      default -> {
        if (sender != null && sender.isActive()) {
          fromMember(now, sender, header, message);
        } else {
          kernel.stats.drop(Drop.UNKNOWN);
        }
      }
    }
  }

  private void fromMember(long now, Peer sender, Header header, Message message) {
    switch (message) {
      case ProbeMessage probe -> expect(detector.handle(now, sender, probe));
      case RepairMessage repair -> spreader.handle(now, sender, header.viewHash(), repair);
      case UnreachableZone zone -> detector.news.unreachable(now, zone);
      case JoinRefused refusal -> refused(now, sender.address(), refusal);
      case JoinMessage _, Update _, RangeMessage _, AddOnMessage _ -> expect(false);
    }
  }

  private void update(long now, @Nullable Peer sender, Update update) {
    if (sender != null
        && update instanceof Update.Dead(long handle, _, _)
        && handle == kernel.list.self().handle) {
      diagnosis.claimedDead(now, sender);
    }
    if (detector.news.update(now, sender, update) && sender != null && sender.isActive()) {
      spreader.fillGap(now, sender, update.handle());
    }
  }

  private void acked(
      long now, InetSocketAddress from, @Nullable Peer sender, Header header, Ack ack) {
    Requests.Answer answer =
        new Requests.Answer(ack.nonce(), sender, header.sender(), from, ack.held());
    Requests.Result result = kernel.requests.acked(now, answer);
    if (result == Requests.Result.REPAIRED) {
      return; // it has what it was just sent: no sample
    }
    boolean expected = result != Requests.Result.UNEXPECTED;
    if (expected && sender != null) {
      kernel.convergence.answered(now, sender, ack.held(), result == Requests.Result.SAMPLE);
      if (result == Requests.Result.PROOF) { // otherwise another node may have sent it
        kernel.origin.markProven();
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
            && !kernel.signatures.areRequired() // any node could force new generations with it
            && !detector.self.isLeaving()
            && !detector.self.isFuture(now, refusal.generation());
    if (expected) {
      detector.self.renew(now, refusal.generation(), from);
    }
    expect(expected);
  }

  /** A process that is not known here need not wait for this node when it leaves. */
  private boolean confirmUnknownLeave(long now, InetSocketAddress from, List<Message> messages) {
    if (messages.size() == 2
        && messages.get(0) instanceof Update.Left left
        && messages.get(1) instanceof Range range
        && kernel.list.find(left.handle()) == null) {
      spreader.broadcasts.decline(now, from, range);
      return true;
    }
    return false;
  }

  /** Gives the add-ons their messages, and then takes part in the broadcast of the packet. */
  private void passOn(long now, @Nullable Peer sender, List<Message> messages) {
    Range range = null;
    for (Message message : messages) {
      if (sender == null && (message instanceof RangeMessage || message instanceof AddOnMessage)) {
        kernel.stats.drop(Drop.UNKNOWN);
      } else if (sender != null && message instanceof RangeAck ack) {
        spreader.broadcasts.answered(now, sender, ack);
      } else if (message instanceof Range given) {
        range = given;
      }
    }
    if (sender != null) {
      extensions.packet(now, sender, messages);
      if (range != null) {
        Extension owner = extensions.ownerOf(messages.getFirst());
        News news = owner == null ? spreader.accepted(now, messages) : owner.forward(now, messages);
        spreader.passOn(now, sender, range, news);
      }
    }
  }

  private void expect(boolean expected) {
    if (!expected) {
      kernel.stats.drop(Drop.UNEXPECTED);
    }
  }
}
