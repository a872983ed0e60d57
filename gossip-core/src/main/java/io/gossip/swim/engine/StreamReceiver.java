package io.gossip.swim.engine;

import io.gossip.membership.AddressText;
import io.gossip.swim.StreamEnd;
import io.gossip.swim.SwimStats.Drop;
import io.gossip.swim.detect.Detector;
import io.gossip.swim.extension.Extension;
import io.gossip.swim.join.Joins;
import io.gossip.swim.kernel.Kernel;
import io.gossip.wire.AddOnMessage;
import io.gossip.wire.JoinMessage;
import io.gossip.wire.JoinMessage.Introduction;
import io.gossip.wire.JoinMessage.Join;
import io.gossip.wire.JoinMessage.JoinRefused;
import io.gossip.wire.JoinMessage.Page;
import io.gossip.wire.Message;
import io.gossip.wire.Packet;
import io.gossip.wire.ProbeMessage.Ack;
import io.gossip.wire.ProbeMessage.Ping;
import io.gossip.wire.ProbeMessage.Watch;
import io.gossip.wire.ProbeMessage.WrongTarget;
import io.gossip.wire.RefusalReason;
import io.gossip.wire.UnreachableZone;
import io.gossip.wire.Update;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.List;

/**
 * Handles what happens on streams. Pings, introductions, joins, exchanges of extensions and watch
 * links each have a stream of their own.
 */
final class StreamReceiver {

  private final Kernel kernel;
  private final Detector detector;
  private final Joins joins;
  private final Extensions extensions;
  private final Receiver receiver;

  StreamReceiver(
      Kernel kernel, Detector detector, Joins joins, Extensions extensions, Receiver receiver) {
    this.kernel = kernel;
    this.detector = detector;
    this.joins = joins;
    this.extensions = extensions;
    this.receiver = receiver;
  }

  void frame(long now, long stream, ByteBuffer bytes) {
    Packet packet = receiver.read(bytes, true);
    if (packet == null) {
      close(now, stream, StreamEnd.CLOSED); // a frame that cannot be read gets no answer
      return;
    }
    long sender = packet.header().sender();
    List<Message> messages = packet.messages();
    kernel.origin.frame(now, kernel.output.otherEnd(stream), sender);
    if (!messages.isEmpty() && !handleFrame(now, stream, sender, messages)) {
      kernel.stats.drop(Drop.UNEXPECTED);
      close(now, stream, StreamEnd.FAILED);
    }
  }

  /** Handles a frame while another process has this node's id: only a joiner gets an answer. */
  void whileSilent(long now, long stream, ByteBuffer bytes, InetSocketAddress otherProcess) {
    kernel.stats.drop(Drop.SILENT);
    Packet packet = receiver.read(bytes, false);
    if (packet != null
        && stream < 0
        && !packet.messages().isEmpty()
        && packet.messages().get(0) instanceof Join join) {
      String detail =
          "this seed is silent, because another process has its id, at "
              + AddressText.of(otherProcess);
      kernel.outbox.frame(
          now, stream, List.of(new JoinRefused(join.nonce(), RefusalReason.IDENTITY, 0, detail)));
    }
  }

  void closed(long now, long stream, StreamEnd end) {
    if (!kernel.streams.closed(now, stream, end)) {
      joins.closed(stream);
      detector.incomingLinks.closed(now, stream, end);
    }
  }

  /** Returns whether the stream may stay open. */
  private boolean handleFrame(long now, long stream, long sender, List<Message> messages) {
    switch (messages.getFirst()) {
      case Join join -> {
        return !isFreeFor(stream, detector.incomingLinks.owns(stream))
            || joins.requested(now, stream, sender, join, messages);
      }
      case AddOnMessage first -> {
        Extension owner = extensions.ownerOf(first);
        return owner != null && owner.frame(now, stream, sender, messages);
      }
      case Page page -> { // it is complete only when the updates behind it have been applied
        joins.joining.pageArrived(now, stream, sender, messages);
        messages.subList(1, messages.size()).forEach(each -> handle(now, stream, sender, each));
        handle(now, stream, sender, page);
      }
      default -> messages.forEach(each -> handle(now, stream, sender, each));
    }
    return true;
  }

  private void handle(long now, long stream, long sender, Message message) {
    switch (message) {
      case Update update when joins.joining.owns(stream) -> detector.news.page(now, update);
      case Update update when detector.links.owns(stream) ->
          detector.news.update(now, null, update);
      case Update.Left left when joins.withdraw(stream, left.handle()) ->
          detector.news.leftWhileJoining(now, left);
      case UnreachableZone zone when joins.joining.owns(stream) ->
          detector.news.unreachable(now, zone);
      case Ping(long nonce, long target) -> {
        boolean isMeant = target == 0 || target == kernel.list.self().handle;
        kernel.outbox.frame(
            now, stream, List.of(isMeant ? new Ack(nonce, 0) : new WrongTarget(nonce, target)));
      }
      case Ack(long nonce, _) -> answered(now, stream, nonce, sender);
      case WrongTarget(long nonce, _) -> answered(now, stream, nonce, sender);
      case Watch watch -> {
        if (isFreeFor(stream, joins.admits(stream))) {
          detector.incomingLinks.watchRequested(now, stream, watch, sender);
        }
      }
      case Introduction introduction -> {
        if (isFreeFor(stream, joins.admits(stream) || detector.incomingLinks.owns(stream))) {
          joins.handle(now, stream, sender, introduction);
        }
      }
      case JoinMessage other -> joins.handle(now, stream, sender, other);
      default -> kernel.stats.drop(Drop.UNEXPECTED);
    }
  }

  /**
   * Returns whether a stream may be used for a join, an introduction or a watch link: another node
   * has opened it, and it has no other use yet. Otherwise its end would be told to one of the two
   * only.
   */
  private boolean isFreeFor(long stream, boolean hasOtherUse) {
    boolean isFree = stream < 0 && !hasOtherUse;
    if (!isFree) {
      kernel.stats.drop(Drop.UNEXPECTED);
    }
    return isFree;
  }

  private void answered(long now, long stream, long nonce, long sender) {
    if (!detector.links.answered(now, stream, nonce, sender)) {
      kernel.streamPings.answered(now, stream, nonce, sender);
    }
  }

  private void close(long now, long stream, StreamEnd end) {
    closed(now, stream, end);
    kernel.output.close(stream);
  }
}
