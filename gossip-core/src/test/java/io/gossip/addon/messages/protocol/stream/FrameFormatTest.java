package io.gossip.addon.messages.protocol.stream;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.fuzz.MessageStreamFuzz;
import java.nio.ByteBuffer;
import java.util.HexFormat;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class FrameFormatTest {

  /** Reads hexadecimal bytes, in which {@code #7} is a number of eight bytes. */
  private static ByteBuffer bytes(String text) {
    return ByteBuffer.wrap(
        HexFormat.of().parseHex(text.replace("#", "0".repeat(15)).replace(" ", "")));
  }

  @Test
  void framesHaveTheBytesThatTheProtocolPageDescribes() {
    Batch.Builder batch = new Batch.Builder();
    batch.add(new byte[] {'m'}, new byte[] {9});
    batch.add(new byte[] {'m'}, new byte[0]);
    Map.of(
            new Frame.Hello(1, 2),
            "01 #1 #2",
            new Frame.Welcome(1),
            "02 #1",
            new Frame.Offer(1, 2, 3, 4, 5, null),
            "03 #1 #2 #3 #4 #5",
            new Frame.Follow(1, 2),
            "04 #1 #2",
            new Frame.Unfollow(1),
            "05 #1",
            new Frame.Data(1, 2, 3, null, batch.build()),
            "06 #1 #2 #3 01 00000001 6d 09 00 00000000",
            new Frame.Confirm(1, 2, 3, 4),
            "08 #1 #2 #3 #4")
        .forEach((frame, text) -> {
          assertThat(MessageStreamFuzz.bytesOf(frame)).isEqualTo(bytes(text));
          assertThat(FrameFormat.read(bytes(text))).usingRecursiveComparison().isEqualTo(frame);
        });
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "09",
        "01 #1",
        "05 #1 00",
        "02 ffffffffffffffff",
        "03 #1 #0 #5 #4 #0",
        "06 #1 #1 #0",
        "06 #1 #0 #0 01 00000000 6d",
        "06 #1 #1 #0 00 00000000",
        "06 #1 #1 #0 01 7fffffff 6d",
        "06 #1 #1 #0 01 00000000 0a",
        "06 #1 #1 #0 01 00000000 ff"
      })
  void invalidFrameIsRefused(String text) {
    assertThat(FrameFormat.read(bytes(text))).isNull();
  }
}
