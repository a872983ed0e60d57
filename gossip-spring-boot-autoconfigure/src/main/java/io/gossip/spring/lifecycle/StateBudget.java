package io.gossip.spring.lifecycle;

import io.gossip.spring.diagnostics.MetadataTooLargeException;
import io.gossip.spring.service.ServiceRecord;
import io.gossip.wire.Limits;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Checks whether a service fits into a member's state. The error names the property that is too
 * large.
 */
final class StateBudget {

  private static final String METADATA = "gossip.instance.metadata";

  /** Entries that the node adds itself. They count only where they are used. */
  private static final List<String> OF_THE_NODE =
      List.of("gossip.numbers", "gossip.certificate", "gossip.addressee", "gossip.shares");

  private static final int SPARE_ENTRIES = 4;
  private static final int SPARE_BYTES_EACH = 256;

  private StateBudget() {}

  /**
   * Checks the service against the limits of the state.
   *
   * @param present the state of the node, in which numbers and a certificate may take room
   * @throws MetadataTooLargeException with the name of the property, its size and the limit
   */
  static void check(ServiceRecord service, Map<String, String> present) {
    check(service.toState(), present);
  }

  /** Returns whether the service fits, and leaves room for what is added while it runs. */
  static boolean hasRoom(ServiceRecord service, Map<String, String> present) {
    Map<String, String> state = new TreeMap<>(service.toState());
    for (int i = 0; i < SPARE_ENTRIES; i++) {
      state.put("spare." + i, " ".repeat(SPARE_BYTES_EACH));
    }
    try {
      check(state, present);
      return true;
    } catch (MetadataTooLargeException e) {
      return false;
    }
  }

  /** Returns the key of an entry that can never fit, or else of the largest. */
  static String largest(Map<String, String> metadata) {
    return Collections.max(
        metadata.keySet(),
        Comparator.comparingInt(key ->
            bytes(ServiceRecord.METADATA_PREFIX + key) > Limits.KEY_BYTES
                ? Integer.MAX_VALUE
                : bytes(key + metadata.get(key))));
  }

  private static void check(Map<String, String> state, Map<String, String> present) {
    int total = 0;
    for (Map.Entry<String, String> entry : state.entrySet()) {
      int key = bytes(entry.getKey());
      int value = bytes(entry.getValue());
      String property = property(entry.getKey());
      check(property, "name", key, Limits.KEY_BYTES, "bytes");
      check(property, "value", value, Limits.VALUE_BYTES, "bytes");
      total += key + value;
    }
    List<String> beside = OF_THE_NODE.stream().filter(present::containsKey).toList();
    total += beside.stream().mapToInt(key -> bytes(key + present.get(key))).sum();
    String whole =
        "whole service" + (beside.isEmpty() ? "" : " (with " + String.join(" and ", beside) + ")");
    check(METADATA, whole, state.size() + beside.size(), Limits.STATE_KEYS, "entries");
    check(METADATA, whole, total, Limits.STATE_BYTES, "bytes");
  }

  /** Returns the size of the metadata in bytes. */
  static int metadataBytes(ServiceRecord service) {
    int total = 0;
    for (Map.Entry<String, String> entry : service.metadata().entrySet()) {
      total += bytes(entry.getKey()) + bytes(entry.getValue());
    }
    return total;
  }

  private static String property(String key) {
    if (key.startsWith(ServiceRecord.METADATA_PREFIX)) {
      return METADATA + "." + key.substring(ServiceRecord.METADATA_PREFIX.length());
    }
    String field = key.substring(key.indexOf('.') + 1);
    return switch (field) {
      case "id" -> "gossip.instance.service-id";
      case "instance" -> "gossip.instance.instance-id";
      default -> "gossip.instance." + field.replace("port.", "ports.");
    };
  }

  private static void check(String property, String what, int size, int limit, String unit) {
    if (size > limit) {
      throw new MetadataTooLargeException(property, what, size, limit, unit);
    }
  }

  private static int bytes(String text) {
    return text.getBytes(StandardCharsets.UTF_8).length;
  }
}
