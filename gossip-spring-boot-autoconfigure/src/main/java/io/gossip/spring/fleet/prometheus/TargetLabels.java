package io.gossip.spring.fleet.prometheus;

import io.gossip.spring.actuate.ShownValues;
import io.gossip.spring.service.GossipInstance;
import io.gossip.spring.service.OutsideInstance;
import io.gossip.spring.service.ServiceRecord;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;

/**
 * The labels of a target. All begin with two underscores, so Prometheus adds none of them to the
 * series unless a rule says so: meters have tags such as {@code status} and {@code service} too.
 */
final class TargetLabels {

  private static final String META = "__meta_gossip_";
  private static final Pattern NOT_IN_A_NAME = Pattern.compile("[^A-Za-z0-9_]");

  private TargetLabels() {}

  static Map<String, String> of(GossipInstance instance, MetricsUrl url, ShownValues shown) {
    Map<String, String> labels = of(instance.service(), instance.zone(), url, shown);
    labels.put(META + "member", instance.member().id().value());
    if (!instance.member().status().isActive()) {
      labels.put(META + "status", "FAILED");
    }
    return labels;
  }

  static Map<String, String> of(OutsideInstance instance, MetricsUrl url, ShownValues shown) {
    Map<String, String> labels = of(instance.service(), instance.zone(), url, shown);
    labels.put(META + "outside", "true");
    return labels;
  }

  private static Map<String, String> of(
      ServiceRecord service, String zone, MetricsUrl url, ShownValues shown) {
    Map<String, String> labels = new LinkedHashMap<>();
    labels.put("__scheme__", url.scheme());
    labels.put("__metrics_path__", url.path());
    labels.put(META + "service", service.serviceId());
    labels.put(META + "instance", service.instanceId());
    labels.put(META + "zone", zone);
    labels.put(META + "region", Objects.requireNonNullElse(service.region(), ""));
    labels.put(META + "version", Objects.requireNonNullElse(service.version(), ""));
    labels.put(META + "status", service.status().name());
    service.ports().forEach((name, port) -> add(labels, "port_" + name, port.toString()));
    shown
        .metadata(service.metadata())
        .forEach((key, value) -> add(labels, "metadata_" + key, value));
    return labels;
  }

  /** Of several keys with the same label, the one that needed no change wins, or else the first. */
  private static void add(Map<String, String> labels, String key, String value) {
    String name = NOT_IN_A_NAME.matcher(key).replaceAll("_");
    if (name.equals(key)) {
      labels.put(META + name, value);
    } else {
      labels.putIfAbsent(META + name, value);
    }
  }
}
