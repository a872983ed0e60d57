package io.gossip.spring.autoconfigure;

import io.gossip.netty.ClassPreloading;
import io.gossip.netty.TransportType;
import io.gossip.spring.GossipInstanceProperties;
import io.gossip.spring.GossipProperties;
import io.gossip.spring.GossipSwimProperties;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.event.ApplicationEnvironmentPreparedEvent;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.MapConfigurationPropertySource;
import org.springframework.context.ApplicationListener;
import org.springframework.core.NativeDetector;
import org.springframework.core.env.ConfigurableEnvironment;

/**
 * Loads the classes of the engine on a separate thread while Spring reads the application's
 * configuration, so that the application starts sooner. Happens once in a process, and only if the
 * properties known by then do not switch the node off.
 */
final class EarlyClassLoading implements ApplicationListener<ApplicationEnvironmentPreparedEvent> {

  /** The context that Spring Cloud starts first has none of the application's properties. */
  private static final String BOOTSTRAP = "bootstrap";

  private static final AtomicBoolean BEGUN = new AtomicBoolean();

  @Override
  public void onApplicationEvent(ApplicationEnvironmentPreparedEvent event) {
    ConfigurableEnvironment environment = event.getEnvironment();
    if (NativeDetector.inNativeImage()
        || Runtime.getRuntime().availableProcessors() == 1
        || environment.getPropertySources().contains(BOOTSTRAP)
        || !"true".equalsIgnoreCase(known(environment, "gossip.enabled", "true"))
        || known(environment, "spring.autoconfigure.exclude", "")
            .contains(GossipAutoConfiguration.class.getName())
        || !BEGUN.compareAndSet(false, true)) {
      return;
    }
    String transport = known(environment, "gossip.transport.type", "");
    Thread thread = new Thread(() -> load(transport(transport)), "gossip-preloading");
    thread.setDaemon(true);
    thread.start();
  }

  /** Returns a property as text; an empty text if it refers to one that is not known yet. */
  private static String known(ConfigurableEnvironment environment, String name, String other) {
    try {
      @Nullable String value = environment.getProperty(name);
      return value == null ? other : value.strip();
    } catch (RuntimeException e) {
      return "";
    }
  }

  private static TransportType transport(String name) {
    for (TransportType type : TransportType.values()) {
      if (type.name().equalsIgnoreCase(name)) {
        return type;
      }
    }
    return TransportType.AUTO;
  }

  private static void load(TransportType transport) {
    ClassPreloading.load(transport);
    Binder defaults = new Binder(new MapConfigurationPropertySource(Map.of()));
    SwimConfigs.of(defaults.bindOrCreate("gossip", GossipProperties.class), defaults);
    defaults.bindOrCreate("gossip.swim", GossipSwimProperties.class);
    defaults.bindOrCreate("gossip.instance", GossipInstanceProperties.class);
  }
}
