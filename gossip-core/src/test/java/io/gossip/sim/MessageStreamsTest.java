package io.gossip.sim;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import io.gossip.message.MissedMessages;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class MessageStreamsTest {

  private final StreamWorld world = new StreamWorld(1);

  private List<StreamProcess> others() {
    return world.processes.subList(1, world.processes.size());
  }

  private static void assertHave(List<StreamProcess> listeners, int count) {
    assertThat(listeners)
        .allSatisfy(each -> {
          assertThat(each.received).hasSize(count);
          assertThat(each.missed).isEmpty();
        });
  }

  private void cutOff(StreamProcess process) {
    world.isCut = (one, other) -> one == process;
  }

  private void heal() {
    world.isCut = (one, other) -> false;
  }

  @Test
  void randomFaultsBreakNoRule() {
    long first = Long.getLong("sim.start", 1);
    LongStream.range(first, first + Long.getLong("sim.seeds", 200))
        .forEach(seed ->
            assertThatCode(() -> StreamSwarm.play(seed))
                .as("seed %d", seed)
                .doesNotThrowAnyException());
  }

  @Test
  void streamsOpenWithTheFirstMessageAndOnlyToListeners() {
    StreamProcess publisher = world.start(3);
    StreamProcess deaf = world.add(false);
    world.updateViews(0);
    world.run(10_000);
    assertThat(world.processes).allMatch(each -> each.streams.isEmpty());

    publisher.publish(10);
    world.run(20);

    assertHave(others().subList(0, 2), 1);
    assertThat(publisher.held).containsExactly(true);
    assertThat(deaf.streams).isEmpty();
  }

  @Test
  void twoHundredListenersGetEachMessageOnceWithinFiftyMillisecondsOverFewStreams() {
    StreamProcess publisher = world.start(200);
    publisher.publish(200);
    world.run(50);
    assertHave(others(), 1);
    world.processes.forEach(each -> each.batchesWritten = 0);

    publisher.publish(200);
    world.run(10);
    assertHave(others(), 2);
    world.run(2_000);

    assertThat(world.processes.stream().mapToInt(each -> each.batchesWritten).sum()).isEqualTo(199);
    assertThat(world.processes)
        .allSatisfy(each -> assertThat(each.streams.size()).isLessThanOrEqualTo(64));
  }

  @Test
  void steadyMessagesAreOfferedAndConfirmedOnceASecondOnEachStream() {
    StreamProcess publisher = world.start(100);
    publisher.publish(10);
    world.run(3_000);
    world.processes.forEach(each -> each.framesWritten = 0);

    for (int i = 0; i < 50; i++) {
      publisher.publish(10);
      world.run(200);
    }

    assertHave(others(), 51);
    int batchesAndTheirConfirmations = 2 * 50 * 99;
    int offersAndTheirConfirmations = 2 * 10 * 100 * 24;
    assertThat(world.processes.stream().mapToInt(each -> each.framesWritten).sum())
        .isLessThanOrEqualTo(batchesAndTheirConfirmations + offersAndTheirConfirmations);
  }

  @Test
  void silentRelayIsBypassedWithinASecond() {
    StreamProcess publisher = world.start(100);
    publisher.publish(10);
    world.run(1_000);
    StreamProcess relay =
        Collections.max(others(), Comparator.comparingInt(each -> each.batchesWritten));
    assertThat(relay.batchesWritten).isPositive();

    relay.pause(60_000);
    publisher.publish(10);
    world.run(1_000);

    assertHave(others().stream().filter(each -> each != relay).toList(), 2);
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 60})
  void largeMessagesCrossASlowLinkThatTheirStreamsShare(int otherListeners) {
    StreamProcess slow = world.add(true);
    List<StreamProcess> publishers = Stream.generate(() -> world.add(false)).limit(20).toList();
    world.start(otherListeners);
    slow.downlink = new Pipe(250_000, 0);

    for (int bytes : List.of(100, 250_000, 100)) {
      publishers.forEach(each -> each.publish(bytes));
      world.run(1_000);
    }
    for (int second = 0; second < 25; second++) {
      world.updateViews(0);
      world.run(1_000);
    }

    assertHave(List.of(slow), 60);
  }

  @Test
  void frameThatTakesLongerThanTheLifeOfItsMessageIsGivenUpAndReported() {
    StreamProcess publisher = world.start(2);
    StreamProcess slow = others().get(0);
    slow.downlink = new Pipe(2_000, 0);

    publisher.publish(250_000);
    world.run(75_000);

    assertThat(slow.missed).extracting(MissedMessages::count).containsExactly(1L);
  }

  @Test
  void heldMessageSurvivesItsPublisher() {
    StreamProcess publisher = world.start(4);
    cutOff(others().get(0));
    publisher.publish(10);
    world.run(20);
    assertThat(publisher.held).containsExactly(true);

    publisher.hasCrashed = true;
    world.updateViews(0);
    world.run(50_000);
    heal();
    world.updateViews(0);
    world.run(100);

    assertHave(others(), 1);
  }

  @Test
  void messageIsNotHeldIfItsOnlyListenerDiesWithoutIt() {
    StreamProcess publisher = world.start(2);
    others().get(0).hasCrashed = true;
    publisher.publish(10);
    world.updateViews(0);
    world.run(1);

    assertThat(publisher.held).containsExactly(false);
  }

  @Test
  void stoppedListenerFallsOffTheLogAlone() {
    world.roomBytes = 1 << 20;
    StreamProcess publisher = world.start(4);
    publisher.publish(10);
    world.run(100);
    StreamProcess stopped = others().get(0);
    stopped.pause(3_000);

    for (int i = 0; i < 1_000; i++) {
      publisher.publish(5_000);
      world.run(2);
    }
    assertHave(others().subList(1, 3), 1_001);
    world.run(2_000);

    assertThat(stopped.missed.stream().mapToLong(MissedMessages::count).sum())
        .isPositive()
        .isEqualTo(1_001 - stopped.received.size());
  }

  @Test
  void cutOfNinetySecondsIsRepairedAsFarAsTheLogReachesWithinTwoSeconds() {
    StreamProcess publisher = world.start(4);
    publisher.publish(10);
    world.run(100);
    StreamProcess away = others().get(0);
    cutOff(away);
    for (int i = 0; i < 2; i++) {
      publisher.publish(10);
      world.run(45_000);
    }

    heal();
    world.run(2_000);

    assertThat(away.received).extracting(StreamProcess.Sent::index).containsExactly(0, 2);
    assertThat(away.missed).extracting(MissedMessages::count).containsExactly(1L);
  }

  @Test
  void newListenerGetsWhatWasPublishedSinceItsStartAndNothingOlder() {
    StreamProcess publisher = world.start(3);
    publisher.publish(10);
    world.run(100_000);
    publisher.publish(10);
    world.run(100);
    StreamProcess newcomer = world.add(true);
    publisher.publish(10);

    world.updateViews(3_000);
    world.run(20_000);

    assertThat(newcomer.received).extracting(StreamProcess.Sent::index).containsExactly(2);
    assertThat(newcomer.missed).isEmpty();
  }

  @Test
  void listenerThatOnlyDatagramsReachIsToldOnce() {
    StreamProcess publisher = world.start(2);
    StreamProcess blocked = others().get(0);
    cutOff(blocked);
    publisher.publish(10);
    world.run(6_000);

    blocked.see(other -> true);
    world.run(60_000);

    assertThat(blocked.missed).extracting(MissedMessages::count).containsExactly(1L);
    assertThat(publisher.held).containsExactly(false);
  }

  @Test
  void messageOfAPublisherThatStaysUnknownIsReported() {
    StreamProcess listener = world.start(1);
    StreamProcess unknown = world.add(false);
    unknown.updateView();
    unknown.publish(10);
    world.run(6_000);

    assertThat(listener.missed)
        .containsExactly(new MissedMessages(MissedMessages.Reason.PUBLISHER_GONE, null, 1));
  }

  @Test
  void backlogThatEndsWithItsPublisherIsReported() {
    StreamProcess publisher = world.start(2);
    StreamProcess slow = others().get(0);
    publisher.publish(10);
    world.run(100);
    slow.pause(500);
    for (int i = 0; i < 1_000; i++) {
      publisher.publish(20_000);
    }
    world.run(510);

    publisher.hasCrashed = true;
    world.updateViews(0);
    world.run(60_000);

    assertThat(slow.missed)
        .extracting(MissedMessages::count)
        .containsExactly(1_001L - slow.received.size());
  }
}
