package io.gossip.fuzz;

import io.gossip.addon.messages.protocol.stream.Batch;
import io.gossip.addon.messages.protocol.stream.Frame;
import io.gossip.addon.messages.protocol.stream.FrameFormat;
import io.gossip.addon.messages.protocol.stream.MessageStreams;
import io.gossip.addon.messages.protocol.stream.StreamMember;
import io.gossip.addon.messages.protocol.stream.StreamOutput;
import io.gossip.addon.messages.protocol.stream.StreamView;
import io.gossip.membership.Member;
import io.gossip.membership.MemberStatus;
import io.gossip.membership.NodeId;
import io.gossip.message.MissedMessages;
import io.gossip.wire.Limits;
import io.gossip.wire.Payload;
import io.gossip.wire.Protocol;
import io.gossip.wire.Signature;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Passes any frames to {@link MessageStreams}, between ticks and own messages. It must not throw,
 * and must write only valid frames.
 *
 * <p>Each step of an input is a byte that chooses what happens, a length, and a frame of that
 * length.
 */
public final class MessageStreamFuzz implements StreamOutput {

  private static final long SELF = 1;
  private static final long OTHER = 2;
  private static final long THIRD = 3;

  private MessageStreamFuzz() {}

  /** The method that Jazzer calls with each input. */
  public static void fuzzerTestOneInput(byte[] input) {
    StreamView view =
        new StreamView(
            member(SELF),
            new TreeMap<>(Map.of(OTHER, member(OTHER), THIRD, member(THIRD))),
            Set.of(),
            true);
    MessageStreams protocol = new MessageStreams(0, "fuzz", null, view, new MessageStreamFuzz());
    protocol.listen(0);
    protocol.publish(0, batch(), 0);
    long now = 0;
    for (ByteBuffer rest = ByteBuffer.wrap(input); rest.remaining() >= 2; ) {
      int choice = rest.get() % 5;
      byte[] frame = new byte[Math.min(Byte.toUnsignedInt(rest.get()), rest.remaining())];
      rest.get(frame);
      switch (choice) {
        case 0 -> {
          now += frame.length * 10L * MessageStreams.TICK_NANOS;
          protocol.tick(now);
        }
        case 4 -> protocol.publish(now, batch(), now);
        default -> protocol.received(now, choice, ByteBuffer.wrap(frame));
      }
      protocol.flush(now, 1_000);
    }
  }

  /** Returns ever longer parts of a valid exchange with each kind of frame. */
  static List<byte[]> seeds() {
    Signature signature = new Signature(new byte[Signature.BYTES]);
    List<Frame> fromSender =
        List.of(
            new Frame.Hello(OTHER, SELF),
            new Frame.Offer(OTHER, 1, 2, 3, 0, null),
            new Frame.Data(OTHER, 3, 0, null, batch()),
            new Frame.Offer(
                THIRD, 0, 0, 1, 0, new Frame.SignedHash(1, new Payload(new byte[32]), signature)),
            new Frame.Data(THIRD, 1, 0, signature, batch()));
    List<Frame> fromListener =
        List.of(
            new Frame.Welcome(0),
            new Frame.Follow(SELF, 0),
            new Frame.Confirm(SELF, 0, 1, 2),
            new Frame.Unfollow(SELF));
    ByteBuffer all = ByteBuffer.allocate(1_024);
    List<byte[]> seeds = new ArrayList<>();
    for (Frame frame : Stream.concat(fromSender.stream(), fromListener.stream()).toList()) {
      ByteBuffer bytes = bytesOf(frame);
      all.put((byte) (fromSender.contains(frame) ? -1 : 1))
          .put((byte) bytes.remaining())
          .put(bytes)
          .putShort((short) 0);
      seeds.add(Arrays.copyOf(all.array(), all.position()));
    }
    return seeds;
  }

  /** Returns a frame in one piece. */
  public static ByteBuffer bytesOf(Frame frame) {
    List<ByteBuffer> parts = FrameFormat.write(frame);
    ByteBuffer bytes = ByteBuffer.allocate(parts.stream().mapToInt(ByteBuffer::remaining).sum());
    parts.forEach(bytes::put);
    return bytes.flip();
  }

  private static Batch batch() {
    Batch.Builder batch = new Batch.Builder();
    batch.add(new byte[] {'m'}, new byte[3]);
    return batch.build();
  }

  private static StreamMember member(long handle) {
    InetSocketAddress address =
        new InetSocketAddress(InetAddress.getLoopbackAddress(), (int) handle);
    return new StreamMember(
        handle,
        new Member(
            new NodeId("m" + handle),
            1,
            0,
            MemberStatus.ALIVE,
            address,
            "",
            Protocol.RANGE,
            1,
            Map.of(StreamMember.LISTENS, "")),
        null);
  }

  @Override
  public void write(long stream, Frame frame) {
    FuzzFailure.unless(
        FrameFormat.read(bytesOf(frame)) != null, "an invalid frame was written: " + frame);
  }

  @Override
  public void received(NodeId publisher, Batch batch, long ageNanos) {
    Batch.Reader reader = batch.reader();
    for (int i = 0; i < batch.count(); i++) {
      reader.next();
      FuzzFailure.unless(Limits.isMessageName(reader.name()), "an invalid name was delivered");
    }
    FuzzFailure.unless(!reader.hasNext(), "a batch has more messages than it counts");
  }

  @Override
  public void missed(MissedMessages missed) {
    FuzzFailure.unless(missed.count() > 0, "nothing was missed");
  }

  @Override
  public boolean isWritable(long stream) {
    return true;
  }

  @Override
  public void connect(long stream, InetSocketAddress to, Frame.Hello hello) {}

  @Override
  public void close(long stream) {}

  @Override
  public void refused(long stream, boolean isForged) {}

  @Override
  public void held(boolean isHeld) {}

  @Override
  public void undelivered(long last) {}
}
