package io.gossip.spring.number;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.LongTaskTimer;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.MockClock;
import io.micrometer.core.instrument.Timer;
import io.micrometer.core.instrument.composite.CompositeMeterRegistry;
import io.micrometer.core.instrument.simple.SimpleConfig;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class MeterReaderTest {

  private final MockClock clock = new MockClock();
  private final MeterRegistry registry = new SimpleMeterRegistry(SimpleConfig.DEFAULT, clock);

  @Test
  void theSeriesWithTheGivenTagsAreAdded() {
    Gauge.builder("queue", () -> 3).tags("uri", "/a/{id}", "kind", "x").register(registry);
    Gauge.builder("queue", () -> 4).tags("uri", "/b", "kind", "x").register(registry);
    Gauge.builder("queue", () -> Double.NaN).tags("uri", "/c", "kind", "y").register(registry);
    assertThat(reader("queue").getAsDouble()).isEqualTo(7);
    assertThat(reader("queue{kind=\"x\", uri=/a/{id}}").getAsDouble()).isEqualTo(3);
    assertThatThrownBy(reader("queue{kind=y}")::getAsDouble).hasMessageContaining("is NaN");
  }

  @Test
  void aMeterCanAppearLateAndGoAgain() {
    MeterReader reader = reader("jobs");
    assertThatThrownBy(reader::getAsDouble).hasMessageContaining("there is no meter jobs");
    LongTaskTimer jobs = registry.more().longTaskTimer("jobs");
    jobs.start();
    assertThat(reader.getAsDouble()).isEqualTo(1);
    registry.remove(jobs);
    assertThatThrownBy(reader::getAsDouble).isInstanceOf(NoValueException.class);
  }

  @Test
  void aMissingMeterOfActiveRequestsNamesTheSwitchOfSpringBoot() {
    assertThatThrownBy(reader("http.server.requests.active")::getAsDouble)
        .hasMessageContaining("include-active-long-task-timer=true");
  }

  @Test
  void aCounterGivesItsRateWhileSeriesComeAndGo() {
    MeterReader reader = reader("orders");
    Counter apples = registry.counter("orders", "item", "apple");
    apples.increment(1000);
    assertThat(reader.getAsDouble()).isNaN();
    apples.increment(5);
    assertThat(after(500, reader)).isEqualTo(10);
    registry.remove(apples);
    registry.counter("orders", "item", "pear").increment(2);
    assertThat(after(500, reader)).isEqualTo(7);
    assertThat(after(500, reader)).isEqualTo(2);
    assertThat(after(500, reader)).isZero();
  }

  @Test
  void aTimerGivesItsCallsPerSecondButNotFromARegistryThatCountsInSteps() {
    CompositeMeterRegistry both = new CompositeMeterRegistry(clock);
    both.add(new SimpleMeterRegistry(Map.of("simple.mode", "step")::get, clock));
    Timer calls = both.timer("calls");
    MeterReader reader = new MeterReader("gossip.numbers.a", "calls", () -> List.of(both));
    assertThatThrownBy(reader::getAsDouble).hasMessageContaining("add a SimpleMeterRegistry");
    both.add(registry);
    assertThat(reader.getAsDouble()).isNaN();
    calls.record(Duration.ofSeconds(9));
    assertThat(after(250, reader)).isEqualTo(4);
  }

  @ParameterizedTest
  @ValueSource(strings = {"a b", "a,b", "a{", "a{}", "a{b}", "a{=b}", "a{b=c,}", "{a=b}"})
  void aTextThatNamesNoMeterIsRefused(String text) {
    assertThatThrownBy(() -> reader(text)).hasMessageContainingAll("gossip.numbers.a", text);
  }

  private MeterReader reader(String text) {
    return new MeterReader("gossip.numbers.a", text, () -> List.of(registry));
  }

  private double after(int millis, MeterReader reader) {
    clock.add(Duration.ofMillis(millis));
    return reader.getAsDouble();
  }
}
