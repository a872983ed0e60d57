package io.gossip.spring.number;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.GossipNode;
import io.gossip.Numbers;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

@ExtendWith(OutputCaptureExtension.class)
class OwnNumberTest {

  private static final long QUIET = OwnNumber.QUIET.toNanos();

  private final Numbers numbers = GossipNode.builder().id("shop").build().numbers();
  private final OwnNumber number = new OwnNumber("queue", numbers);
  private final Deque<Runnable> readings = new ArrayDeque<>();

  @Test
  void aSupplierThatBlocksHoldsOneThreadAndLosesItsValueUntilItAnswersInTime() {
    number.set(5, () -> 7);
    number.sample(0, readings::add);
    number.sample(OwnNumber.TIMEOUT.toNanos(), readings::add);
    assertThat(value()).isEqualTo(5);
    number.sample(QUIET, readings::add);
    number.sample(2 * QUIET, readings::add);
    assertThat(readings).hasSize(1);
    readings.remove().run();
    assertThat(value()).isNaN();
    assertThat(number.status().problem()).contains("more than 2 s");
    number.sample(3 * QUIET, Runnable::run);
    assertThat(value()).isEqualTo(7);
    assertThat(number.status()).isEqualTo(new NumberStatus("queue", null, 1));
  }

  @Test
  void aSupplierThatThrowsIsCountedEachTimeAndLoggedOnce(CapturedOutput log) {
    number.set(5, () -> Double.parseDouble("secret"));
    number.sample(0, Runnable::run);
    number.sample(QUIET, Runnable::run);
    assertThat(value()).isNaN();
    assertThat(number.status())
        .isEqualTo(
            new NumberStatus("queue", "reading it throws java.lang.NumberFormatException", 2));
    assertThat(log).containsOnlyOnce("Number queue has no value");
  }

  @Test
  void aMissingMeterIsLoggedOnlyAfterAMinute(CapturedOutput log) {
    number.set(Double.NaN, new MeterReader("gossip.numbers.queue", "typo", List::of));
    number.sample(0, Runnable::run);
    assertThat(log).doesNotContain("typo");
    number.sample(QUIET, Runnable::run);
    assertThat(log).contains("there is no meter typo");
  }

  @Test
  void aReadingUnderWayDoesNotReplaceAValueThatWasSetLater() {
    number.set(Double.NaN, () -> 7);
    number.sample(0, readings::add);
    number.set(1, null);
    readings.remove().run();
    assertThat(value()).isEqualTo(1);
  }

  private double value() {
    return numbers.of("queue").max();
  }
}
