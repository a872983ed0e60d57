package io.gossip.spring.otherregistry.seeds;

import io.gossip.GossipNode;
import io.gossip.membership.OneLine;
import io.gossip.seed.SeedEntry;
import io.gossip.seed.SeedSource;
import io.gossip.spring.otherregistry.instances.EurekaRefresh;
import io.gossip.spring.otherregistry.registration.SeedMetadata;
import io.gossip.spring.registry.GossipRegistration;
import io.gossip.spring.seeds.StoredEntries;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.cloud.client.discovery.DiscoveryClient;
import org.springframework.cloud.client.discovery.event.InstancePreRegisteredEvent;
import org.springframework.cloud.client.serviceregistry.Registration;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationEvent;
import org.springframework.context.event.ContextClosedEvent;
import org.springframework.context.event.ContextRefreshedEvent;
import org.springframework.context.event.SmartApplicationListener;

/**
 * Seeds from the metadata in other registries. The list is empty until the application has started:
 * a look-up could create Eureka's client before the port is known that it has to register.
 */
public final class RegistrySeeds implements SeedSource, SmartApplicationListener {

  private static final Logger log = LoggerFactory.getLogger(RegistrySeeds.class);

  private final ApplicationContext context;
  private final Supplier<List<DiscoveryClient>> clients;
  private final String cluster;

  /** The application's registrations by their class, and the entry that each has got. */
  private final Map<Class<?>, Marked> marked = new ConcurrentHashMap<>();

  private volatile List<RegistryScan> scans = List.of();

  private record Marked(Registration registration, SeedEntry entry) {}

  /** Asks for the clients of the other registries when the context has started. */
  public RegistrySeeds(
      ApplicationContext context, Supplier<List<DiscoveryClient>> clients, String cluster) {
    this.context = context;
    this.clients = clients;
    this.cluster = cluster;
  }

  @Override
  public String name() {
    return "the other registry (gossip.seed-registry)";
  }

  @Override
  public boolean supportsEventType(Class<? extends ApplicationEvent> type) {
    return type == InstancePreRegisteredEvent.class
        || type == ContextRefreshedEvent.class
        || type == ContextClosedEvent.class;
  }

  @Override
  public void onApplicationEvent(ApplicationEvent event) {
    if (event instanceof InstancePreRegisteredEvent before) {
      if (!(before.getRegistration() instanceof GossipRegistration)) {
        mark(before.getRegistration(), SeedEntry.of(node().members().self()));
      }
    } else if (context.equals(event.getSource())) {
      if (event instanceof ContextClosedEvent) {
        scans = List.of();
      } else {
        scans = clients.get().stream().map(client -> new RegistryScan(client, cluster)).toList();
        node().rejoin();
      }
    }
  }

  @Override
  public void register(SeedEntry self) {
    for (Marked each : marked.values()) {
      if (!each.entry.equals(self)) {
        mark(each.registration, self);
      }
    }
  }

  @Override
  public List<SeedEntry> list() {
    if (context.getAutowireCapableBeanFactory() instanceof ConfigurableListableBeanFactory beans) {
      EurekaRefresh.awaitEnd(beans);
    }
    List<String> entries = new ArrayList<>();
    scans.forEach(scan -> entries.addAll(scan.entries(System.nanoTime())));
    Collections.shuffle(entries);
    return StoredEntries.parse(entries, this);
  }

  private void mark(Registration registration, SeedEntry self) {
    marked.put(registration.getClass(), new Marked(registration, self));
    try {
      SeedMetadata.add(registration, context, self, cluster);
    } catch (RuntimeException e) {
      log.warn(
          "Other members cannot find this one through gossip.seed-registry, because the metadata of {} cannot be changed. Set gossip.seeds or gossip.seed-table.enabled",
          registration.getClass().getName(),
          OneLine.trace(e));
    }
  }

  private GossipNode node() {
    return context.getBean(GossipNode.class);
  }
}
