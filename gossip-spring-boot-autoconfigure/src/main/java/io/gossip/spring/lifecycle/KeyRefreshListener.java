package io.gossip.spring.lifecycle;

import io.gossip.crypto.Key;
import io.gossip.spring.keys.GossipKeys;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.cloud.context.environment.EnvironmentChangeEvent;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationListener;

/**
 * Changes the gossip keys of the running node when a refresh of the environment has changed them.
 */
public final class KeyRefreshListener implements ApplicationListener<EnvironmentChangeEvent> {

  private static final Logger log = LoggerFactory.getLogger(KeyRefreshListener.class);
  private static final String PROPERTY = "gossip.encryption.keys";

  private final @Nullable GossipKeys keys;
  private final ApplicationContext context;
  private final Supplier<List<Key>> configured;

  /**
   * Creates a listener that reads the configured keys again after each refresh.
   *
   * @param keys {@code null} if the node was started without keys, which a refresh does not change
   */
  public KeyRefreshListener(
      @Nullable GossipKeys keys, ApplicationContext context, Supplier<List<Key>> configured) {
    this.keys = keys;
    this.context = context;
    this.configured = configured;
  }

  @Override
  public void onApplicationEvent(EnvironmentChangeEvent event) {
    if (event.getSource() instanceof ApplicationContext source && !context.equals(source)) {
      return;
    }
    if (keys == null || event.getKeys().stream().noneMatch(key -> key.startsWith(PROPERTY))) {
      return;
    }
    try {
      keys.change(configured.get());
    } catch (RuntimeException e) { // none of their messages contains a key
      log.warn(
          "The new value of gossip.encryption.keys is not used, and the node keeps its keys: {}",
          e.getMessage());
    }
  }
}
