package io.gossip.addon.messages.protocol.stream;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.fuzz.MessageStreamFuzz;
import io.gossip.membership.Member;
import io.gossip.membership.MemberStatus;
import io.gossip.membership.NodeId;
import io.gossip.message.MissedMessages;
import io.gossip.sim.SimSigner;
import io.gossip.wire.Protocol;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A relay can neither speak for a publisher that signs, nor silence it. */
class SignedBatchesTest implements StreamOutput {

  private static final long SELF = 1;
  private static final long PUBLISHER = 2;
  private static final long RELAY = 3;

  private final List<String> effects = new ArrayList<>();
  private final MessageStreams listener =
      new MessageStreams(
          0,
          "test",
          signer(SELF),
          new StreamView(member(SELF), Map.of(PUBLISHER, member(PUBLISHER)), Set.of(), true),
          this);
  private long lastStream;

  static Stream<Frame> forgeries() {
    return Stream.of(
        new Frame.Data(PUBLISHER, 1, 0, null, batch("unsigned")),
        new Frame.Data(
            PUBLISHER, 1, 0, proof(RELAY, 1, "other key").signature(), batch("other key")),
        new Frame.Data(
            PUBLISHER, 1, 0, proof(PUBLISHER, 1, "genuine").signature(), batch("changed")),
        new Frame.Data(PUBLISHER, 1, 0, proof(PUBLISHER, 2, "moved").signature(), batch("moved")),
        new Frame.Offer(PUBLISHER, 99, 0, 99, 0, null),
        new Frame.Offer(PUBLISHER, 0, 99, 99, 0, proof(RELAY, 99, "other key")),
        new Frame.Offer(PUBLISHER, 99, 0, 99, 0, proof(PUBLISHER, 1, "genuine")));
  }

  @ParameterizedTest
  @MethodSource("forgeries")
  void forgeryClosesItsStreamAndTheGenuineMessageStillArrives(Frame forgery) {
    listener.listen(0);

    sendOnNewStream(forgery);
    sendOnNewStream(
        new Frame.Data(
            PUBLISHER, 1, 0, proof(PUBLISHER, 1, "genuine").signature(), batch("genuine")));

    assertThat(effects).containsExactly("refused", "closed", "genuine");
  }

  private void sendOnNewStream(Frame last) {
    lastStream--;
    for (Frame frame :
        List.of(new Frame.Hello(RELAY, SELF), new Frame.Offer(PUBLISHER, 0, 0, 1, 0, null), last)) {
      listener.received(0, lastStream, MessageStreamFuzz.bytesOf(frame));
    }
  }

  private static Frame.SignedHash proof(long by, long last, String name) {
    return Objects.requireNonNull(
        new BatchSignatures("test", signer(by)).sign(PUBLISHER, last, batch(name)));
  }

  private static Batch batch(String name) {
    Batch.Builder batch = new Batch.Builder();
    batch.add(name.getBytes(StandardCharsets.UTF_8), new byte[0]);
    return batch.build();
  }

  private static SimSigner signer(long handle) {
    return SimSigner.of("m" + handle);
  }

  private static StreamMember member(long handle) {
    return new StreamMember(
        handle,
        new Member(
            new NodeId("m" + handle),
            1,
            0,
            MemberStatus.ALIVE,
            new InetSocketAddress(1),
            "",
            Protocol.RANGE,
            0,
            Map.of()),
        signer(handle).key());
  }

  @Override
  public void received(NodeId publisher, Batch batch, long ageNanos) {
    Batch.Reader reader = batch.reader();
    reader.next();
    effects.add(reader.name());
  }

  @Override
  public void missed(MissedMessages missed) {
    effects.add("missed");
  }

  @Override
  public void refused(long stream, boolean isForged) {
    effects.add("refused");
  }

  @Override
  public void close(long stream) {
    effects.add("closed");
  }

  @Override
  public boolean isWritable(long stream) {
    return true;
  }

  @Override
  public void connect(long stream, InetSocketAddress to, Frame.Hello hello) {}

  @Override
  public void write(long stream, Frame frame) {}

  @Override
  public void held(boolean isHeld) {}

  @Override
  public void undelivered(long last) {}
}
