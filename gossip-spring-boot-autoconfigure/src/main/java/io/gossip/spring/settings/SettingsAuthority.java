package io.gossip.spring.settings;

import io.gossip.crypto.Authority;
import io.gossip.spring.GossipNodeCustomizer;
import io.gossip.spring.node.AuthorityFactory;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.ssl.SslBundles;

/** The property {@code gossip.settings.authority}. */
public final class SettingsAuthority {

  private SettingsAuthority() {}

  /** Returns what gives a node the authority of the settings, if there is one. */
  public static GossipNodeCustomizer of(
      GossipSettingsProperties properties, Supplier<@Nullable SslBundles> bundles) {
    return builder -> {
      Authority authority =
          AuthorityFactory.of("gossip.settings.authority", properties.authority(), bundles.get());
      if (authority != null) {
        builder.settingsAuthority(authority);
      }
    };
  }
}
