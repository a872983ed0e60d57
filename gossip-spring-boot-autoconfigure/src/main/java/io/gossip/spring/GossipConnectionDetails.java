package io.gossip.spring;

import java.util.List;
import org.springframework.boot.autoconfigure.service.connection.ConnectionDetails;

/** The seeds of the cluster. A bean of this type replaces {@code gossip.seeds}. */
@FunctionalInterface
public interface GossipConnectionDetails extends ConnectionDetails {

  /**
   * Returns the seeds, each as {@code host[:port]}; may be empty. They are read at the start, and
   * then again on a thread of the node, as those of a {@link io.gossip.seed.SeedSource} are.
   */
  List<String> getSeeds();
}
