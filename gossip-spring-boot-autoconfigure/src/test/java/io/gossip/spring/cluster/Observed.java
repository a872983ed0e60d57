package io.gossip.spring.cluster;

import static org.awaitility.Awaitility.await;

import io.gossip.revocation.Revocation;
import io.gossip.revocation.RevocationSource;
import io.gossip.spring.Cluster;
import io.gossip.spring.lifecycle.LocalService;
import io.micrometer.core.instrument.Meter;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.springframework.context.ConfigurableApplicationContext;

/** An application in a cluster of two members, whose meters are read as Prometheus reads them. */
final class Observed implements AutoCloseable {

  /** The common tag that the dashboard and the rules use. */
  static final String APPLICATION = "application";

  /**
   * The label that all gossip meters have: the dashboard and the rules use it to keep clusters
   * apart.
   */
  static final String CLUSTER = "gossip_cluster";

  private static final Pattern SAMPLE = Pattern.compile("(\\w+)(?:\\{(.*)})? \\S+");
  private static final Pattern LABEL = Pattern.compile("(\\w+)=\"((?:[^\"\\\\]|\\\\.)*)\"");

  /** One time series. */
  record Sample(String name, Map<String, String> labels) {}

  private final Cluster cluster = new Cluster();
  private final ConfigurableApplicationContext application;

  Observed(String... further) {
    cluster.plain("stock");
    Stream<String> usual =
        Stream.of(
            "gossip.cache.names=prices",
            "gossip.metrics.all-series=true",
            "gossip.settings.file=target/observed/" + UUID.randomUUID() + ".json",
            "management.metrics.tags." + APPLICATION + "=${spring.application.name}");
    application =
        cluster.web(
            NothingRevoked.class,
            "shop",
            Stream.concat(usual, Stream.of(further)).toArray(String[]::new));
    Cluster.awaitMembers(application, 2);
    await()
        .atMost(Cluster.PATIENCE)
        .until(() ->
            registry().find("gossip.service.instances").tag("service", "shop").gauge() != null);
  }

  private PrometheusMeterRegistry registry() {
    return application.getBean(PrometheusMeterRegistry.class);
  }

  /** Announces a status, and waits for its gauge, which exists only from then on. */
  void announce(String status, String tag) {
    application.getBean(LocalService.class).override(status, "a test");
    await()
        .atMost(Cluster.PATIENCE)
        .until(
            () -> registry().find("gossip.service.instances").tag("status", tag).gauge() != null);
  }

  /** The name of the cluster. */
  String clusterName() {
    return Cluster.report(application).cluster();
  }

  /** Returns the meters whose names begin with {@code gossip.}. */
  List<Meter> meters() {
    return registry().getMeters().stream()
        .filter(meter -> meter.getId().getName().startsWith("gossip."))
        .toList();
  }

  /** Returns the time series of the gossip meters in a scrape. */
  List<Sample> scrape() {
    List<Sample> samples = new ArrayList<>();
    for (String line : registry().scrape().lines().toList()) {
      Matcher sample = SAMPLE.matcher(line);
      if (line.startsWith("gossip_") && sample.matches()) {
        Map<String, String> labels = new LinkedHashMap<>();
        Matcher label = LABEL.matcher(sample.group(2) == null ? "" : sample.group(2));
        while (label.find()) {
          labels.put(label.group(1), label.group(2));
        }
        samples.add(new Sample(sample.group(1), labels));
      }
    }
    return samples;
  }

  @Override
  public void close() {
    cluster.close();
  }

  /** Switches the meters of revocation on. */
  static final class NothingRevoked implements RevocationSource {

    @Override
    public List<Revocation> revocations() {
      return List.of();
    }
  }
}
