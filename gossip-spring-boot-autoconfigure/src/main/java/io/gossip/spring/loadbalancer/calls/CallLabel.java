package io.gossip.spring.loadbalancer.calls;

import java.net.URI;
import org.jspecify.annotations.Nullable;

/**
 * What reports say about a call besides its address.
 *
 * @param instance the id of its instance
 * @param version that of its instance
 * @param lane that of its instance
 */
public record CallLabel(
    @Nullable String method,
    @Nullable URI url,
    @Nullable String instance,
    @Nullable String version,
    @Nullable String lane) {

  /** That of a call of which nothing is known. */
  public static final CallLabel NONE = new CallLabel(null, null, null, null, null);
}
