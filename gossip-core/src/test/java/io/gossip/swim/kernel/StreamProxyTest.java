package io.gossip.swim.kernel;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.membership.Accusation;
import io.gossip.membership.Evidence;
import io.gossip.membership.MemberStatus;
import io.gossip.membership.MembershipEvent.Suspected;
import io.gossip.sim.Effect;
import io.gossip.swim.SingleNodeHarness;
import io.gossip.swim.SingleNodeHarness.Actor;
import io.gossip.swim.StreamEnd;
import io.gossip.wire.ProbeMessage.Watch;
import io.gossip.wire.Update;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongConsumer;
import org.junit.jupiter.api.Test;

/**
 * Tests a node behind the sidecar of a service mesh, which accepts each connection instead of its
 * target.
 */
class StreamProxyTest {

  private static final InetSocketAddress SIDECAR = sidecar();
  private static final Duration STEP = Duration.ofMillis(50);

  private final SingleNodeHarness harness = new SingleNodeHarness();
  private final List<Actor> others = harness.members(4);
  private final Actor silent = harness.member("silent");
  private final List<Evidence> found = new ArrayList<>();

  private static InetSocketAddress sidecar() {
    try {
      return new InetSocketAddress(InetAddress.getByAddress(new byte[] {127, 0, 0, 6}), 40_000);
    } catch (UnknownHostException e) {
      throw new IllegalStateException(e);
    }
  }

  /** Lets a member watch this node, over a stream that comes from this address. */
  private void isWatchedFrom(InetSocketAddress end, long stream) {
    harness.accepts(stream, end);
    others.get(0).writes(stream, new Watch(stream, harness.self()));
  }

  /**
   * Lets time pass until the silent member is dead, at most {@code longest}; returns how long that
   * took. Each new stream is given to {@code streams}.
   */
  private Duration untilDeath(Duration longest, LongConsumer streams) {
    silent.answers = false;
    long from = harness.now();
    while (silent.status() != MemberStatus.DEAD && harness.now() - from < longest.toNanos()) {
      harness.advanceTime(STEP);
      for (Effect effect : harness.effects()) {
        if (effect instanceof Effect.Connected connected) {
          streams.accept(connected.stream());
        } else if (effect instanceof Effect.Published published
            && published.event() instanceof Suspected suspected) {
          suspected.accusations().stream().map(Accusation::evidence).forEach(found::add);
          othersAccuse(found.get(0));
        }
      }
    }
    return Duration.ofNanos(harness.now() - from);
  }

  private void othersAccuse(Evidence evidence) {
    for (Actor other : others.subList(1, 3)) {
      List<Update.Charge> charges = List.of(other.charge(silent, evidence));
      other.says(new Update.Suspect(silent.handle(), silent.incarnation, charges));
    }
  }

  private void accepted(long stream) {
    harness.swim.connected(harness.now(), stream);
    harness.react();
  }

  private void refused(long stream) {
    harness.swim.closed(harness.now(), stream, StreamEnd.REFUSED);
    harness.react();
  }

  @Test
  void aConnectionThatASidecarMayHaveAcceptedDoesNotDelayADeathForLong() {
    isWatchedFrom(SIDECAR, -1);
    Duration death = untilDeath(Duration.ofSeconds(30), this::accepted);
    assertThat(death).isBetween(Duration.ofSeconds(7), Duration.ofSeconds(10));
  }

  @Test
  void aRefusalByASidecarIsNoProofOfACrash() {
    isWatchedFrom(SIDECAR, -1);
    untilDeath(Duration.ofSeconds(10), this::refused);
    assertThat(found).containsOnly(Evidence.UNANSWERED);
  }

  @Test
  void connectionsCountAgainOnceTheSidecarNoLongerTakesThem() {
    isWatchedFrom(SIDECAR, -1);
    assertThat(harness.swim.problems(harness.now()))
        .singleElement()
        .asString()
        .contains(
            "from " + SIDECAR.getAddress().getHostAddress(),
            "excludeInboundPorts",
            "skip-outbound-ports");
    isWatchedFrom(others.get(0).address, -2);
    assertThat(harness.swim.problems(harness.now())).isEmpty();
    Duration death = untilDeath(Duration.ofSeconds(30), this::accepted);
    assertThat(death).isGreaterThan(Duration.ofSeconds(10));
  }
}
