package io.gossip.spring.autoconfigure;

import io.gossip.GossipNode;
import io.gossip.swim.SwimReport.Phase;
import java.util.function.Supplier;
import org.springframework.core.env.Environment;

/** The phase by which a node decides whether to give its list to a program that is no member. */
final class PhaseForOutsiders {

  private PhaseForOutsiders() {}

  /**
   * A node that finds nobody in another registry cannot know that it is the first member. That
   * source is empty during the start, and some clients answer the same while their server is down.
   */
  static Supplier<Phase> of(GossipNode node, Environment environment) {
    boolean asksRegistry =
        environment.getProperty("gossip.seed-registry.enabled", Boolean.class, false);
    return () -> {
      Phase phase = node.phase();
      return asksRegistry && phase == Phase.ALONE ? Phase.JOINING : phase;
    };
  }
}
