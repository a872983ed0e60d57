package io.gossip.spring.cluster;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * A way in which Prometheus collects the meters.
 *
 * @param interval of scrapes, and of the evaluation of rules
 */
record Scrape(Target target, Duration interval) {

  /** What finds the target, and so decides about its labels. */
  enum Target {
    PLAIN,
    SERVICE_MONITOR,
    SERVICE_MONITOR_WITH_HONOR_LABELS
  }

  private static final Duration MINUTE = Duration.ofMinutes(1);
  private static final Pattern LABEL = Pattern.compile("(\\w+)=\"([^\"]*)\"");

  /** A value of promtool with its step and its further repetitions, such as {@code 0+5x40}. */
  private static final Pattern VALUES = Pattern.compile("([^+x]+)(?:\\+(\\d+))?x(\\d+)");

  static List<Scrape> all() {
    return List.of(
        new Scrape(Target.PLAIN, Duration.ofSeconds(15)),
        new Scrape(Target.PLAIN, MINUTE),
        new Scrape(Target.SERVICE_MONITOR, Duration.ofSeconds(15)),
        new Scrape(Target.SERVICE_MONITOR, MINUTE),
        new Scrape(Target.SERVICE_MONITOR_WITH_HONOR_LABELS, MINUTE));
  }

  /** Adds the labels of the target to a series. One with a {@code pod} has them already. */
  String stored(String series) {
    Map<String, String> labels = new TreeMap<>();
    LABEL.matcher(series).results().forEach(label -> labels.put(label.group(1), label.group(2)));
    if (labels.containsKey("pod")) {
      return series;
    }
    targetLabels(labels.getOrDefault("instance", ""))
        .forEach((name, value) -> {
          String own = labels.putIfAbsent(name, value);
          if (own != null && target != Target.SERVICE_MONITOR_WITH_HONOR_LABELS) {
            labels.put(name, value);
            labels.put("exported_" + name, own);
          }
        });
    return series(series.substring(0, series.indexOf('{')), labels);
  }

  /** Returns what the scrapes see of values that last for a minute each. */
  String samples(String minutes) {
    List<String> samples = new ArrayList<>();
    for (String values : minutes.split(" ", -1)) {
      for (String value : expand(values)) {
        samples.addAll(Collections.nCopies((int) MINUTE.dividedBy(interval), value));
      }
    }
    return String.join(" ", samples);
  }

  static String series(String name, Map<String, String> labels) {
    return labels.entrySet().stream()
        .map(label -> "%s=\"%s\"".formatted(label.getKey(), label.getValue()))
        .collect(Collectors.joining(", ", name + "{", "}"));
  }

  private Map<String, String> targetLabels(String instance) {
    return target == Target.PLAIN
        ? Map.of("job", "gossip")
        : Map.of(
            "job", "web",
            "namespace", "production",
            "service", "web",
            "pod", "pod-" + instance,
            "container", "application",
            "endpoint", "http");
  }

  private static List<String> expand(String values) {
    Matcher parts = VALUES.matcher(values);
    if (!parts.matches()) {
      return List.of(values);
    }
    List<String> expanded = new ArrayList<>();
    for (long i = 0; i <= Long.parseLong(parts.group(3)); i++) {
      expanded.add(
          parts.group(2) == null
              ? parts.group(1)
              : Long.toString(Long.parseLong(parts.group(1)) + i * Long.parseLong(parts.group(2))));
    }
    return List.copyOf(expanded);
  }
}
