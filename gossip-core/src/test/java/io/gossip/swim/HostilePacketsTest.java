package io.gossip.swim;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.membership.Member;
import io.gossip.membership.MemberStatus;
import io.gossip.membership.Membership;
import io.gossip.membership.Precedence;
import io.gossip.sim.Effect;
import io.gossip.sim.Simulation;
import io.gossip.swim.SingleNodeHarness.Actor;
import io.gossip.swim.SwimReport.Phase;
import io.gossip.swim.SwimStats.Counter;
import io.gossip.swim.SwimStats.Drop;
import io.gossip.wire.PacketScript;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.URISyntaxException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Sends each packet of {@code hostile/packets.txt} from an unknown address, from a member, and on a
 * stream. The node counts it as the table says, stays alive, and keeps its view.
 */
class HostilePacketsTest {

  private static final InetSocketAddress STRANGER = Simulation.address(900);
  private static final long STRANGERS_HANDLE = 0x5742A96E60000001L;
  private static final long STREAM = -1;

  private final SingleNodeHarness harness = new SingleNodeHarness();
  private final Actor b = harness.member("b");
  private final Actor c = harness.member("c");
  private final long self = harness.swim.membership().self().identity().handle();
  private final PacketScript script = new PacketScript(Map.of("self", self, "b", b.handle()));

  /** One line of the table. */
  record Row(String outcome, String what, String bytes) {
    @Override
    public String toString() {
      return outcome + ": " + what + " [" + bytes.substring(0, Math.min(12, bytes.length())) + "]";
    }
  }

  static List<Row> rows() {
    try (Stream<String> lines = Files.lines(table())) {
      return lines
          .filter(line -> !line.isBlank() && !line.startsWith("#"))
          .map(line -> line.split("\\|", 3))
          .map(columns -> new Row(columns[0].trim(), columns[1].trim(), columns[2].trim()))
          .toList();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static Path table() {
    try {
      return Path.of(
          Objects.requireNonNull(HostilePacketsTest.class.getResource("/hostile/packets.txt"))
              .toURI());
    } catch (URISyntaxException e) {
      throw new IllegalStateException(e);
    }
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("rows")
  void packetOfAStrangerIsCountedAndChangesNothing(Row row) {
    assertThatItChangesNothing(
        row,
        () -> {
          byte[] packet = script.packet(row.bytes, STRANGERS_HANDLE);
          harness.swim.receive(harness.now(), STRANGER, ByteBuffer.wrap(packet));
        });
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("rows")
  void packetOfAMemberIsCountedAndChangesNothing(Row row) {
    assertThatItChangesNothing(
        row,
        () -> {
          byte[] packet = script.packet(row.bytes, b.handle());
          harness.swim.receive(harness.now(), b.address, ByteBuffer.wrap(packet));
        });
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("rows")
  void packetOnAStreamChangesNothing(Row row) {
    Membership before = harness.swim.membership();

    byte[] frame = script.packet(row.bytes, STRANGERS_HANDLE);
    harness.swim.received(harness.now(), STREAM, ByteBuffer.wrap(frame));

    if (row.outcome.equals("MALFORMED")) {
      harness.react();
      assertThat(harness.effects()).contains(new Effect.Closed(STREAM));
      assertThat(harness.swim.stats().dropped(Drop.MALFORMED)).isEqualTo(1);
    }
    harness.advanceTime(Duration.ofSeconds(2));
    assertThat(harness.swim.membership().members()).isEqualTo(before.members());
    assertThat(harness.swim.phase()).isEqualTo(Phase.JOINED);
  }

  @Test
  void tableIsLongEnough() {
    assertThat(rows()).hasSizeGreaterThan(200).doesNotHaveDuplicates();
  }

  private void assertThatItChangesNothing(Row row, Runnable packet) {
    Membership before = harness.swim.membership();
    long handled = harness.swim.stats().count(Counter.PACKETS_HANDLED);
    Map<Drop, Long> drops = drops();
    harness.effects();

    packet.run();
    harness.react();

    boolean refuted = row.outcome.equals("refuted");
    if (!refuted && !row.outcome.equals("nothing")) {
      Drop drop = Drop.valueOf(row.outcome);
      assertThat(harness.swim.stats().dropped(drop)).isEqualTo(drops.getOrDefault(drop, 0L) + 1);
      if (drop.wholePacket()) {
        assertThat(harness.effects()).isEmpty();
        assertThat(harness.swim.stats().count(Counter.PACKETS_HANDLED)).isEqualTo(handled);
      }
    }
    Member self = harness.swim.membership().self();
    assertThat(!self.equals(before.self())).isEqualTo(refuted);
    if (refuted) {
      assertThat(Precedence.compare(self, before.self())).isPositive();
    }
    harness.advanceTime(Duration.ofSeconds(2));
    assertThat(harness.swim.phase()).isEqualTo(Phase.JOINED);
    assertThat(harness.swim.membership().self().status()).isEqualTo(MemberStatus.ALIVE);
    assertThat(harness.swim.membership().members())
        .filteredOn(member -> !member.id().equals(self.id()))
        .containsExactly(b.record(), c.record())
        .isEqualTo(before.members().stream().filter(m -> !m.id().equals(self.id())).toList());
  }

  private Map<Drop, Long> drops() {
    Map<Drop, Long> drops = new EnumMap<>(Drop.class);
    for (Drop reason : Drop.values()) {
      drops.put(reason, harness.swim.stats().dropped(reason));
    }
    return drops;
  }
}
