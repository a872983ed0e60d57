package io.gossip.spring.settings;

import io.gossip.GossipNode;
import java.util.Collections;
import org.slf4j.LoggerFactory;

/** The members that store the settings in a file. Each says so in its state. */
public final class FileHolders {

  static final String NONE =
      "no running member stores settings, so this one would be lost when the last member stops: set"
          + " gossip.settings.file to a path at one member or more, or to none at this one if that"
          + " is meant";

  private static final String STATE_KEY = "gossip.stores";

  private FileHolders() {}

  static void announce(GossipNode node, boolean stores) {
    if (stores != node.state().containsKey(STATE_KEY)) {
      try {
        node.update(Collections.singletonMap(STATE_KEY, stores ? "settings" : null));
      } catch (IllegalArgumentException e) {
        LoggerFactory.getLogger(FileHolders.class).debug("The state of the node is full", e);
      }
    }
  }

  /** Returns whether a running member, which may be this one, stores the settings. */
  public static boolean areKnownTo(GossipNode node) {
    return node.members().members().stream().anyMatch(each -> each.state().containsKey(STATE_KEY));
  }
}
