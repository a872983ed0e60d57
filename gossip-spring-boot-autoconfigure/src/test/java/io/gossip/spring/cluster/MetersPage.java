package io.gossip.spring.cluster;

import io.gossip.spring.service.ServiceStatus;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.FunctionTimer;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.Tag;
import io.micrometer.core.instrument.Timer;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The rows of the manual's table of meters. */
final class MetersPage {

  static final List<String> HEADINGS = List.of("meter", "type", "tags", "meaning");

  private MetersPage() {}

  /** Returns one row for each name. */
  static List<List<String>> rows(List<Meter> meters) {
    Map<String, List<Meter>> byName =
        meters.stream()
            .collect(
                Collectors.groupingBy(
                    meter -> meter.getId().getName(), TreeMap::new, Collectors.toList()));
    return byName.entrySet().stream().map(e -> row(e.getKey(), e.getValue())).toList();
  }

  private static List<String> row(String name, List<Meter> meters) {
    return List.of(
        "`" + name + "`",
        one(meters.stream().map(meter -> type(meter) + unit(meter)).collect(Collectors.toSet())),
        tags(meters),
        one(
            meters.stream()
                .map(meter -> Objects.requireNonNull(meter.getId().getDescription()))
                .collect(Collectors.toSet())));
  }

  private static String one(Set<String> values) {
    if (values.size() != 1) {
      throw new AssertionError("meters of one name differ: " + values);
    }
    return values.iterator().next();
  }

  private static String type(Meter meter) {
    return switch (meter) {
      case Timer _, FunctionTimer _ -> "timer";
      case Counter _, FunctionCounter _ -> "counter";
      case Gauge _ -> "gauge";
      default -> throw new AssertionError(meter.getId() + " has an unknown type");
    };
  }

  private static String unit(Meter meter) {
    String unit = meter.getId().getBaseUnit();
    return unit == null ? "" : ", " + unit;
  }

  private static String tags(List<Meter> meters) {
    Map<String, Set<String>> values = new TreeMap<>();
    for (Meter meter : meters) {
      for (Tag tag : meter.getId().getTags()) {
        values.computeIfAbsent(tag.getKey(), key -> new TreeSet<>()).add(tag.getValue());
      }
    }
    values.remove(Observed.APPLICATION);
    values.remove("gossip.cluster"); // every meter has it
    values.remove("cluster");
    values.computeIfPresent("member", (key, seen) -> Set.of("ids of members, none"));
    values.computeIfPresent("service", (key, seen) -> Set.of("names of services, _others"));
    values.computeIfPresent("name", (key, seen) -> Set.of("names of numbers"));
    values.computeIfPresent("status", (key, seen) -> statuses());
    return values.entrySet().stream()
        .map(tag -> "`" + tag.getKey() + "`: " + String.join(", ", tag.getValue()))
        .collect(Collectors.joining("; "));
  }

  /** Returns all statuses, because one application alone does not show all of them. */
  private static Set<String> statuses() {
    return Arrays.stream(ServiceStatus.values())
        .map(status -> status.name().toLowerCase(Locale.ROOT).replace('_', '-'))
        .collect(Collectors.toCollection(TreeSet::new));
  }

  /** Returns the names that a meter has in Prometheus. */
  static Set<String> prometheus(String name, List<Observed.Sample> samples) {
    Pattern family =
        Pattern.compile(name.replace('.', '_') + "(_seconds|_bytes)?(_total|_count|_sum|_max)?");
    return samples.stream()
        .map(Observed.Sample::name)
        .filter(sample -> family.matcher(sample).matches())
        .collect(Collectors.toCollection(TreeSet::new));
  }
}
