package io.gossip.spring;

import java.util.List;
import org.springframework.boot.autoconfigure.service.connection.ConnectionDetails;

/** The seeds of the cluster. A bean of this type replaces {@code gossip.seeds}. */
@FunctionalInterface
public interface GossipConnectionDetails extends ConnectionDetails {

  /**
   * Returns the seeds, each as {@code host[:port]}; may be empty. They are read once, at the start.
   */
  List<String> getSeeds();
}
