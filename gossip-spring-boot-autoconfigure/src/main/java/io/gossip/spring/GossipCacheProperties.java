package io.gossip.spring;

import java.util.List;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * The properties {@code gossip.cache.*}.
 *
 * @param names Local caches whose evictions reach the caches of the same name on all members. A
 *     star in a name stands for any text.
 * @param clearOnFailure Whether to clear a listed cache when another member that has it fails or
 *     restarts, and when this member gets contact to the cluster. Evictions may be lost then.
 */
@ConfigurationProperties("gossip.cache")
public record GossipCacheProperties(
    @DefaultValue List<String> names, @DefaultValue("true") boolean clearOnFailure) {

  /** Drops blank and repeated names. */
  public GossipCacheProperties {
    names = names.stream().map(String::strip).filter(name -> !name.isEmpty()).distinct().toList();
  }
}
