package io.gossip.spring.settings;

import io.gossip.setting.SettingRefusedException;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.actuate.endpoint.SecurityContext;
import org.springframework.boot.actuate.endpoint.annotation.ReadOperation;
import org.springframework.boot.actuate.endpoint.web.WebEndpointResponse;
import org.springframework.boot.actuate.endpoint.web.annotation.EndpointWebExtension;

/** Lets a GET name its key as a parameter, because servers refuse some characters in a path. */
@EndpointWebExtension(endpoint = GossipSettingsEndpoint.class)
public final class SettingsWebExtension {

  private final GossipSettingsEndpoint endpoint;

  /** Extends this endpoint. */
  public SettingsWebExtension(GossipSettingsEndpoint endpoint) {
    this.endpoint = endpoint;
  }

  /** Returns the {@link GossipSettingsEndpoint#outcome outcome} of a key, or else all settings. */
  @ReadOperation
  public WebEndpointResponse<?> read(
      @Nullable String key,
      @Nullable String value,
      @Nullable String service,
      @Nullable Duration timeout,
      SecurityContext security) {
    if (key != null) {
      return endpoint.outcome(new String[] {key}, value, service, timeout, security);
    }
    if (value != null || timeout != null) {
      return new WebEndpointResponse<>(
          new GossipSettingsEndpoint.Refusal(
              SettingRefusedException.Reason.INVALID,
              "value and timeout need a key: add one, as in ?key=shop.limit"),
          WebEndpointResponse.STATUS_BAD_REQUEST);
    }
    return new WebEndpointResponse<>(endpoint.settings(security));
  }
}
