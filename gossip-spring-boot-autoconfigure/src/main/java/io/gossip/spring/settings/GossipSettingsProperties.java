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
 * @param file File that keeps the settings while all members are stopped. A write needs a member
 *     that has one, unless this is none.
 * @param authority Name of the SSL bundle whose Ed25519 keys sign settings. Only members with a
 *     private key can write.
 * @param startupTimeout Time that the start waits for a member to send its settings.
 * @param refreshScope Whether beans in the refresh scope are built again after a change.
 * @param waveInterval Time between two waves in which the refresh scope follows a change. Each wave
 *     has a tenth of the instances of a service.
 * @param inspectCode Whether the member reads byte code and stacks, to find beans that keep an old
 *     value or must not be touched.
 */
@ConfigurationProperties("gossip.settings")
public record GossipSettingsProperties(
    @DefaultValue List<String> keys,
    @Nullable String file,
    @Nullable String authority,
    @DefaultValue("2s") Duration startupTimeout,
    @DefaultValue("true") boolean refreshScope,
    @DefaultValue("2s") Duration waveInterval,
    @DefaultValue("true") boolean inspectCode) {

  private static final String NO_FILE = "none";

  /** Returns the path of the file; {@code null} if there is none. */
  public @Nullable String path() {
    return file == null || file.isBlank() || areOnlyInMemory() ? null : file;
  }

  /** Returns whether the settings are meant to end with the last member. */
  boolean areOnlyInMemory() {
    return file != null && file.strip().equalsIgnoreCase(NO_FILE);
  }
}
