package io.gossip.addon.messages;

import io.gossip.addon.messages.protocol.stream.Batch;
import io.gossip.addon.messages.protocol.stream.Frame;
import io.gossip.addon.messages.protocol.stream.FrameFormat;
import io.gossip.addon.messages.protocol.stream.MessageStreams;
import io.gossip.addon.messages.protocol.stream.StreamMember;
import io.gossip.addon.messages.protocol.stream.StreamOutput;
import io.gossip.addon.messages.protocol.stream.StreamView;
import io.gossip.crypto.Keyring;
import io.gossip.internal.io.BulkStreams;
import io.gossip.internal.run.NodeDriver;
import io.gossip.internal.run.NodeSigner;
import io.gossip.membership.NodeId;
import io.gossip.message.MissedMessages;
import io.gossip.netty.Refusals;
import io.gossip.netty.Signing;
import io.gossip.swim.SwimReport;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** Runs {@link MessageStreams} on the loop of its streams. */
final class StreamDriver implements BulkStreams.Input, StreamOutput {

  final BulkStreams streams;

  private final MessageParts parts;
  private final NodeDriver node;
  private final OwnBatches own;
  private final LongSupplier listensSince;
  private final MessageStreams protocol;
  private final AtomicReference<@Nullable StreamView> newView = new AtomicReference<>();
  private int keyId;

  StreamDriver(
      MessageParts parts,
      NodeDriver node,
      String cluster,
      OwnBatches own,
      StreamView view,
      LongSupplier listensSince) {
    this.parts = parts;
    this.node = node;
    this.own = own;
    this.listensSince = listensSince;
    this.keyId = primaryKeyId();
    Signing signing = parts.protection().signing();
    this.protocol =
        new MessageStreams(
            parts.now(), cluster, signing == null ? null : new NodeSigner(signing), view, this);
    this.streams = node.newBulkStreams("messages", FrameFormat.MOST_BYTES, this);
    streams.repeat(this::tick, MessageStreams.TICK_NANOS);
  }

  /** For any thread. */
  void viewChanged(StreamView view) {
    newView.set(view);
    streams.proceedSoon();
  }

  private void tick() {
    if (keyId != primaryKeyId()) { // before other members remove the old key
      keyId = primaryKeyId();
      streams.interruptOutgoing();
    }
    protocol.tick(catchUp());
    streams.proceedSoon();
  }

  private int primaryKeyId() {
    Keyring keys = parts.protection().keyring();
    return keys == null ? 0 : keys.primary().id();
  }

  /** Applies what other threads have changed, and returns the time. */
  private long catchUp() {
    protocol.listen(listensSince.getAsLong());
    long now = parts.now();
    StreamView view = newView.getAndSet(null);
    if (view != null) {
      protocol.viewChanged(now, view);
    }
    return now;
  }

  @Override
  public void received(long stream, ByteBuffer frame) {
    long now = catchUp();
    if (streams.otherEnd(stream) != null) { // or that has closed it
      protocol.received(now, stream, frame);
    }
  }

  @Override
  public void receiving(long stream) {
    protocol.receiving(stream);
  }

  @Override
  public void closed(long stream) {
    protocol.closed(stream);
  }

  @Override
  public void proceed() {
    List<OwnBatches.Gathered> gathered = own.take();
    long now = catchUp();
    gathered.forEach(each -> protocol.publish(now, each.batch(), each.publishedAt()));
    protocol.flush(now, parts.memory().roomBesideUnheld());
  }

  @Override
  public void connect(long stream, InetSocketAddress to, Frame.Hello hello) {
    streams.connect(stream, to, FrameFormat.write(hello).get(0));
  }

  @Override
  public boolean isWritable(long stream) {
    return streams.isWritable(stream);
  }

  @Override
  public void write(long stream, Frame frame) {
    streams.write(stream, FrameFormat.write(frame));
  }

  @Override
  public void close(long stream) {
    streams.close(stream);
  }

  @Override
  public void refused(long stream, boolean isForged) {
    parts
        .protection()
        .refusals()
        .add(
            streams.otherEnd(stream),
            isForged ? Refusals.Reason.UNSIGNED : Refusals.Reason.MALFORMED,
            "on a message stream");
  }

  @Override
  public void received(NodeId publisher, Batch batch, long ageNanos) {
    parts.listeners().deliver(publisher, false, batch, ageNanos);
  }

  @Override
  public void missed(MissedMessages missed) {
    parts.listeners().missed(missed);
  }

  @Override
  public void held(boolean isHeld) {
    own.held(isHeld);
    if (node.phase() == SwimReport.Phase.LEAVING && own.isAllHeld()) {
      node.postToExtension(now -> {}); // each input checks whether the leave may end
    }
  }

  @Override
  public void undelivered(long last) {
    parts
        .counter()
        .warnIfStateIsFull(
            () -> parts.announce(StreamMember.UNDELIVERED, last == 0 ? null : Long.toString(last)));
  }
}
