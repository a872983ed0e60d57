package io.gossip.spring.node;

import io.gossip.seed.SeedEntry;
import io.gossip.seed.SeedSource;
import io.gossip.spring.GossipConnectionDetails;
import java.util.List;

/** The seeds of an application's own {@link GossipConnectionDetails}, which may change. */
record ConnectionSeeds(GossipConnectionDetails connection) implements SeedSource {

  @Override
  public List<SeedEntry> list() {
    return NodeFactory.parse(NodeFactory.seedsOf(connection)).stream().map(SeedEntry::of).toList();
  }

  @Override
  public String name() {
    return "the GossipConnectionDetails bean";
  }
}
