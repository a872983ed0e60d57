package io.gossip.addon.messages.protocol.stream;

import io.gossip.swim.Signer;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * The protocol that brings messages to listeners over TCP. It is a state machine beside that of
 * membership, and like it has no I/O, thread or clock.
 *
 * <p>Inputs only gather work. {@link #flush} writes it, so that a busy node sends larger pieces
 * without a timer. Streams that others have opened have negative numbers.
 */
public final class MessageStreams {

  /**
   * The time between two calls of {@link #tick}. Waits are counted in ticks, so a pause of this
   * process ends none.
   */
  public static final long TICK_NANOS = 200_000_000L;

  /** The time since which a node listens that does not. */
  public static final long NOT_LISTENING = Long.MAX_VALUE;

  /** {@link StreamMember#UNDELIVERED} changes at most every 5 s. */
  private static final int ANNOUNCE_TICKS = 25;

  private final StreamOutput output;
  private final MessageLogs logs = new MessageLogs();
  private final BatchSignatures signatures;
  private final OutgoingStreams outgoing;
  private final IncomingStreams incoming;
  private final UnheldBatches unheld;
  private StreamView view;
  private long undelivered;
  private long ticksSinceAnnounced = ANNOUNCE_TICKS;

  public MessageStreams(
      long now, String cluster, @Nullable Signer signer, StreamView view, StreamOutput output) {
    this.output = output;
    this.view = view;
    this.signatures = new BatchSignatures(cluster, signer);
    this.outgoing = new OutgoingStreams(logs, output);
    this.incoming = new IncomingStreams(logs, outgoing, signatures, output);
    this.unheld = new UnheldBatches(logs, outgoing, output);
    outgoing.viewChanged(now, view);
  }

  public void viewChanged(long now, StreamView next) {
    if (next.self().handle() != view.self().handle()) {
      outgoing.closeAll();
    }
    view = next;
    outgoing.viewChanged(now, view);
    incoming.viewChanged(now, view);
  }

  /** Asks for the messages that are published from this time on, which may be in the past. */
  public void listen(long since) {
    incoming.listen(since);
  }

  /** Publishes a batch whose last message is of this time. {@link StreamOutput#held} answers. */
  public void publish(long now, Batch batch, long publishedAt) {
    MessageLog own = logs.open(now, view.self(), true);
    long last = own.last() + batch.count();
    unheld.add(
        own.append(last, publishedAt, signatures.sign(view.self().handle(), last, batch), batch));
    outgoing.grown(now, view, own);
  }

  public void received(long now, long stream, ByteBuffer bytes) {
    Frame frame = FrameFormat.read(bytes);
    if (frame == null
        || !(stream > 0
            ? outgoing.received(stream, frame)
            : incoming.received(now, view, stream, frame))) {
      output.refused(stream, false);
      closed(stream);
    }
  }

  /** Notes that bytes have arrived on a stream, and have completed no frame. */
  public void receiving(long stream) {
    incoming.receiving(stream);
  }

  public void closed(long stream) {
    if (stream > 0) {
      outgoing.close(stream);
    } else {
      incoming.close(stream);
    }
  }

  public void tick(long now) {
    outgoing.tick(now, view);
    incoming.tick(now, view);
    logs.forgetDeparted(now, view);
    MessageLog own = logs.find(view.self().handle());
    long last = own != null && outgoing.isAnyBlocked() ? own.last() : 0;
    if (++ticksSinceAnnounced >= ANNOUNCE_TICKS && last != undelivered) {
      undelivered = last;
      ticksSinceAnnounced = 0;
      output.undelivered(last);
    }
  }

  /**
   * Writes what has gathered. Call it after inputs, and when a stream is writable again.
   *
   * @param roomBytes the memory for messages, without those of this node that are not yet held
   */
  public void flush(long now, long roomBytes) {
    for (OutgoingStream stream : outgoing.all()) {
      stream.write(now);
    }
    incoming.confirm();
    logs.trim(now, roomBytes);
    unheld.check(now, view);
  }
}
