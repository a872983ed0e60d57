package io.gossip.spring.service;

import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * An instance's tags in Consul as one metadata entry: separated by commas, with percent escapes.
 */
public final class ConsulTags {

  private ConsulTags() {}

  /** Returns the value of the entry. */
  public static String join(List<?> tags) {
    return tags.stream()
        .map(tag -> String.valueOf(tag).replace("%", "%25").replace(",", "%2C"))
        .collect(Collectors.joining(","));
  }

  /** Returns the tags in these metadata. */
  public static List<String> of(Map<String, String> metadata) {
    return Stream.of(metadata.getOrDefault(ServiceRecord.REGISTERED_TAGS, "").split(",", -1))
        .filter(tag -> !tag.isEmpty())
        .map(tag -> tag.replace("%2C", ",").replace("%25", "%"))
        .toList();
  }
}
