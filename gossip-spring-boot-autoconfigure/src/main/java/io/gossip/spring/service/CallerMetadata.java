package io.gossip.spring.service;

import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The metadata of an instance as callers see them, also without Spring Cloud. */
public final class CallerMetadata {

  private CallerMetadata() {}

  /** Returns a new map that also has the zone, region, version, weight and named ports. */
  public static Map<String, String> of(GossipInstance instance) {
    ServiceRecord service = instance.service();
    Map<String, String> metadata = new TreeMap<>(service.metadata());
    put(metadata, "region", service.region());
    if (!metadata.containsKey(ServiceRecord.REGISTERED_IN)) {
      put(metadata, "zone", instance.zone());
      put(metadata, "version", service.version());
      metadata.putIfAbsent("weight", "1");
    }
    if (service.weight() != 1) {
      metadata.put("weight", Integer.toString(service.weight()));
    }
    service
        .ports()
        .forEach((name, port) -> {
          metadata.put("port." + name, port.toString());
          if (name.equals("grpc")) {
            metadata.putIfAbsent("gRPC_port", port.toString());
          }
        });
    return metadata;
  }

  private static void put(Map<String, String> metadata, String key, @Nullable String value) {
    if (value != null && !value.isEmpty()) {
      metadata.put(key, value);
    }
  }
}
