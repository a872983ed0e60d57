package io.gossip.spring.properties;

import io.gossip.spring.GossipCacheProperties;
import io.gossip.spring.GossipInstanceProperties;
import io.gossip.spring.GossipProperties;
import io.gossip.spring.GossipSwimProperties;
import io.gossip.spring.actuate.status.GossipRegistryProperties;
import io.gossip.spring.bus.GossipBusProperties;
import io.gossip.spring.fleet.dns.GossipDnsProperties;
import io.gossip.spring.fleet.eureka.GossipEurekaProperties;
import io.gossip.spring.fleet.prometheus.GossipTargetsProperties;
import io.gossip.spring.message.GossipMessagesProperties;
import io.gossip.spring.otherregistry.seeds.GossipSeedRegistryProperties;
import io.gossip.spring.owner.GossipOwnersProperties;
import io.gossip.spring.revocation.GossipRevocationProperties;
import io.gossip.spring.seeds.GossipSeedTableProperties;
import io.gossip.spring.service.GossipListsProperties;
import io.gossip.spring.settings.GossipSettingsProperties;
import java.util.Map;

/**
 * The records that the properties in {@code gossip.*} are bound to. An add-on with properties has a
 * line here.
 */
final class PropertyRecords {

  static final Map<String, Class<?>> BY_PREFIX =
      Map.ofEntries(
          Map.entry("gossip", GossipProperties.class),
          Map.entry("gossip.bus", GossipBusProperties.class),
          Map.entry("gossip.cache", GossipCacheProperties.class),
          Map.entry("gossip.dns", GossipDnsProperties.class),
          Map.entry("gossip.eureka", GossipEurekaProperties.class),
          Map.entry("gossip.lists", GossipListsProperties.class),
          Map.entry("gossip.messages", GossipMessagesProperties.class),
          Map.entry("gossip.owners", GossipOwnersProperties.class),
          Map.entry("gossip.registry", GossipRegistryProperties.class),
          Map.entry("gossip.revocation", GossipRevocationProperties.class),
          Map.entry("gossip.seed-registry", GossipSeedRegistryProperties.class),
          Map.entry("gossip.seed-table", GossipSeedTableProperties.class),
          Map.entry("gossip.settings", GossipSettingsProperties.class),
          Map.entry("gossip.targets", GossipTargetsProperties.class),
          Map.entry("gossip.instance", GossipInstanceProperties.class),
          Map.entry("gossip.swim", GossipSwimProperties.class));

  /** A map with names of the user's choice, which has no record. */
  static final String NUMBERS = "gossip.numbers";

  private PropertyRecords() {}
}
