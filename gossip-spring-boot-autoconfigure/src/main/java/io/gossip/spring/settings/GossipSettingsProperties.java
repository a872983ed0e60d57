package io.gossip.spring.settings;

import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * The properties {@code gossip.settings.*}.
 *
 * @param keys Comma-separated list of properties that may be set from outside, as shop.limit or
 *     feature.*. Never those of gossip, spring and management.
 * @param refreshKeys Those of the keys that also go into the Environment, where a change causes
 *     Spring Cloud's refresh. Use none if beans are meant to read only configured values.
 * @param file File that keeps the settings while all members are stopped. A write needs a member
 *     that has one, unless this is none.
 * @param authority Name of the SSL bundle whose Ed25519 keys sign settings. Only members with a
 *     private key can write.
 * @param startupTimeout Time that the start waits for a member to send its settings.
 * @param waveInterval Time between two waves of a refresh. Each wave has a tenth of the instances
 *     of a service.
 */
@ConfigurationProperties("gossip.settings")
public record GossipSettingsProperties(
    @DefaultValue List<String> keys,
    @DefaultValue List<String> refreshKeys,
    @Nullable String file,
    @Nullable String authority,
    @DefaultValue("2s") Duration startupTimeout,
    @DefaultValue("2s") Duration waveInterval) {

  private static final String NONE = "none";

  /** Returns the path of the file; {@code null} if there is none. */
  public @Nullable String path() {
    return file == null || file.isBlank() || areOnlyInMemory() ? null : file;
  }

  /** Returns the patterns of the keys that go into the environment. */
  List<String> refreshPatterns() {
    return areReadsMeant() ? List.of() : refreshKeys;
  }

  /** Returns whether beans are meant to read only configured values. */
  boolean areReadsMeant() {
    return refreshKeys.size() == 1 && refreshKeys.getFirst().strip().equalsIgnoreCase(NONE);
  }

  /** Returns whether the settings are meant to end with the last member. */
  boolean areOnlyInMemory() {
    return file != null && file.strip().equalsIgnoreCase(NONE);
  }
}
