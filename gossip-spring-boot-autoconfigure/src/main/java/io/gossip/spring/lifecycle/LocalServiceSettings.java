package io.gossip.spring.lifecycle;

import io.gossip.spring.diagnostics.InvalidGossipPropertyException;
import io.gossip.spring.lane.Lane;
import org.jspecify.annotations.Nullable;

/**
 * Settings for announcing the application's service.
 *
 * @param register whether the service is announced at all
 * @param readiness whether the application's readiness decides its status
 * @param autoMetadata whether the metadata say where the management endpoints are
 * @param lane the lane whose requests alone it gets; {@code null} for none
 */
public record LocalServiceSettings(
    boolean register, boolean readiness, boolean autoMetadata, @Nullable String lane) {

  /** Checks the name of the lane. An empty one, as that of an unset variable, stands for none. */
  public LocalServiceSettings {
    String name = lane == null ? "" : lane.strip();
    if (!name.isEmpty() && Lane.named(name) == null) {
      throw new InvalidGossipPropertyException("gossip.instance.lane", name, Lane.RULE);
    }
    lane = Lane.named(name);
  }
}
