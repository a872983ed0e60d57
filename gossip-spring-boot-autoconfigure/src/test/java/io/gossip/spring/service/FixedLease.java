package io.gossip.spring.service;

import io.gossip.registry.Lease;
import java.time.Duration;
import java.util.Map;

/** The registration of an outside instance, for tests without a node. */
public record FixedLease(
    String key,
    Map<String, String> fields,
    Map<String, String> note,
    Duration duration,
    long writtenAt)
    implements Lease {

  /** Returns an instance at the host of {@link Members}. */
  public static Lease of(String service, int port, String status) {
    String id = "outside-" + port;
    return new FixedLease(
        OutsideRegistration.key(service, id),
        Map.of(
            "app",
            service,
            "instanceId",
            id,
            "hostName",
            "10.0.0.1",
            "port",
            Integer.toString(port),
            "status",
            status),
        Map.of(),
        Duration.ofSeconds(90),
        1);
  }
}
