package io.gossip.spring.bus;

import io.gossip.membership.NodeId;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.cloud.bus.BusProperties;
import org.springframework.cloud.bus.ServiceMatcher;
import org.springframework.cloud.bus.event.RemoteApplicationEvent;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.env.PropertySource;

/**
 * Ends the default {@code spring.cloud.bus.id} with the id of the node, and keeps any id the same
 * through refreshes. The bus reads its id once, and does not send events that have another one.
 */
public final class BusId implements BeanPostProcessor {

  private static final String PROPERTY = "spring.cloud.bus.id";

  private final ConfigurableEnvironment environment;
  private final Supplier<NodeId> node;

  /** The id before the change. Beans that were created early may have read it. */
  private volatile @Nullable String original;

  /** Creates a processor that asks for the id of the node when the bus needs it. */
  public BusId(ConfigurableEnvironment environment, Supplier<NodeId> node) {
    this.environment = environment;
    this.node = node;
  }

  @Override
  public Object postProcessAfterInitialization(Object bean, String name) {
    if (bean instanceof BusProperties bus && original == null) {
      String id = bus.getId();
      original = id;
      if (isDefault(id)) {
        bus.setId(id.substring(0, id.lastIndexOf(':')) + suffix(node.get()));
      }
      environment
          .getPropertySources()
          .addFirst(new MapPropertySource("gossipBusId", Map.of(PROPERTY, bus.getId())));
    }
    return bean;
  }

  /** Returns whether an event names this application as its origin. */
  boolean isOrigin(RemoteApplicationEvent event, ServiceMatcher matcher) {
    String origin = event.getOriginService();
    return origin != null && (origin.equals(original) || matcher.isFromSelf(event));
  }

  /** Returns the id of a node as the last part of a bus id, which the bus reads as a pattern. */
  static String suffix(NodeId node) {
    return ":" + node.value().replaceAll("[:*?{}]", "-");
  }

  private boolean isDefault(String id) {
    PropertySource<?> defaults =
        environment.getPropertySources().get("springCloudBusDefaultProperties");
    return defaults != null
        && defaults.getProperty(PROPERTY) instanceof String pattern
        && environment.resolvePlaceholders(pattern).equals(id);
  }
}
