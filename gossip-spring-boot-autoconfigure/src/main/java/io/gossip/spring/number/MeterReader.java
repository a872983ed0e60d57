package io.gossip.spring.number;

import io.gossip.spring.diagnostics.InvalidGossipPropertyException;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.DistributionSummary;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.FunctionTimer;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.LongTaskTimer;
import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.TimeGauge;
import io.micrometer.core.instrument.Timer;
import io.micrometer.core.instrument.composite.CompositeMeterRegistry;
import io.micrometer.core.instrument.step.StepMeterRegistry;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.DoubleSupplier;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.util.function.SingletonSupplier;

/**
 * The value of a Micrometer meter, summed over its series. Gauges give their value, long task
 * timers their active tasks, and meters that count their events per second. For one thread at a
 * time.
 */
final class MeterReader implements DoubleSupplier {

  /** The time over which a rate is taken. */
  private static final long WINDOW_NANOS = 1_000_000_000L;

  private static final Pattern SELECTOR = Pattern.compile("([^{}=,\\s]+)\\s*(?:\\{(.+)})?");

  private final String text;
  private final String name;
  private final Tags tags;
  private final Supplier<List<MeterRegistry>> registries;

  private final Deque<Total> totals = new ArrayDeque<>();
  private Map<Meter.Id, Double> counts = Map.of();

  /**
   * Looks for the meter at each reading, because it may appear or be replaced later.
   *
   * @param text a name, with or without tags: {@code executor.queued{name=orders}}
   * @throws InvalidGossipPropertyException if the text has another form
   */
  MeterReader(String property, String text, Supplier<List<MeterRegistry>> registries) {
    Matcher parts = SELECTOR.matcher(text.strip());
    Tags parsed = parts.matches() ? parseTags(parts.group(2)) : null;
    if (parsed == null) {
      throw new InvalidGossipPropertyException(
          property, text, "must name a meter, as executor.queued or executor.queued{name=orders}");
    }
    this.text = text;
    this.name = parts.group(1);
    this.tags = parsed;
    this.registries = registries;
  }

  /** Reads from the registries of an application. They are looked up at the first reading. */
  static DoubleSupplier of(String property, String text, BeanFactory beans) {
    return new MeterReader(
        property,
        text,
        SingletonSupplier.of(
            () -> beans.getBeanProvider(MeterRegistry.class).orderedStream().toList()));
  }

  @Override
  public double getAsDouble() {
    String problem =
        "there is no meter %s: check its name and tags in gossip.numbers"
            + (name.endsWith(".active")
                ? ", and from Spring Boot 4.2 on set"
                    + " management.metrics.observations.include-active-long-task-timer=true"
                : "");
    for (MeterRegistry registry : registries.get().stream().flatMap(MeterReader::parts).toList()) {
      Collection<Meter> series = registry.find(name).tags(tags).meters();
      if (series.isEmpty()) {
        continue;
      }
      if (series.stream().allMatch(meter -> Double.isNaN(count(meter)))) {
        return sum(series);
      }
      if (!countsInSteps(registry, series.iterator().next())) {
        return rate(registry.config().clock().monotonicTime(), series);
      }
      problem =
          "the registry of %s shows only the count of its last step: add a SimpleMeterRegistry"
              + " bean";
    }
    totals.clear();
    throw new NoValueException(String.format(Locale.ROOT, problem, text));
  }

  private static @Nullable Tags parseTags(@Nullable String list) {
    Tags tags = Tags.empty();
    for (String pair : list == null ? new String[0] : list.split(",", -1)) {
      String[] sides = pair.split("=", 2);
      if (sides.length < 2 || sides[0].isBlank()) {
        return null;
      }
      tags = tags.and(sides[0].strip(), sides[1].strip().replaceAll("^\"(.*)\"$", "$1"));
    }
    return tags;
  }

  /** A composite answers from any one of its parts, which may be one that counts in steps. */
  private static Stream<MeterRegistry> parts(MeterRegistry registry) {
    return registry instanceof CompositeMeterRegistry composite
        ? composite.getRegistries().stream().flatMap(MeterReader::parts)
        : Stream.of(registry);
  }

  /** Some registries, such as OTLP's, can count both ways. Only the class of a meter says which. */
  private static boolean countsInSteps(MeterRegistry registry, Meter meter) {
    return registry instanceof StepMeterRegistry
        || meter.getClass().getSimpleName().contains("Step");
  }

  private double sum(Collection<Meter> series) {
    return series.stream()
        .mapToDouble(MeterReader::level)
        .filter(Double::isFinite)
        .reduce(Double::sum)
        .orElseThrow(() ->
            new NoValueException(
                "meter "
                    + text
                    + " is NaN: check that it throws nothing, and that its object is still in"
                    + " use"));
  }

  private double rate(long now, Collection<Meter> series) {
    Map<Meter.Id, Double> before = counts;
    counts = new HashMap<>();
    double events = totals.isEmpty() ? 0 : totals.getLast().events();
    for (Meter meter : series) { // one by one, because series come, go and restart at 0
      double previous = before.getOrDefault(meter.getId(), 0d);
      double read = count(meter);
      double count = Double.isFinite(read) ? read : previous;
      events += count < previous ? count : count - previous;
      counts.put(meter.getId(), count);
    }
    totals.add(new Total(now, events));
    Total first = totals.getFirst();
    while (now - totals.getFirst().at() >= WINDOW_NANOS) {
      first = totals.removeFirst();
    }
    return now == first.at() ? Double.NaN : (events - first.events()) * 1e9 / (now - first.at());
  }

  private static double level(Meter meter) {
    if (meter instanceof TimeGauge gauge) {
      return gauge.value(TimeUnit.SECONDS);
    } else if (meter instanceof Gauge gauge) {
      return gauge.value();
    }
    return meter instanceof LongTaskTimer timer ? timer.activeTasks() : Double.NaN;
  }

  private static double count(Meter meter) {
    return switch (meter) {
      case Counter counter -> counter.count();
      case FunctionCounter counter -> counter.count();
      case Timer timer -> (double) timer.count();
      case FunctionTimer timer -> timer.count();
      case DistributionSummary summary -> (double) summary.count();
      default -> Double.NaN;
    };
  }

  /** The events of all series up to a time. */
  private record Total(long at, double events) {}
}
