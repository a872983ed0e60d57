package io.gossip.internal.run;

import io.gossip.internal.delivery.EventDispatcher;
import io.gossip.netty.Protection;
import io.gossip.netty.ShellStats;
import io.gossip.swim.SwimConfig;
import java.util.List;

/** The parts of a node that stay the same across its stops and starts. */
public record NodeParts(
    EventDispatcher dispatcher, Protection protection, ShellStats stats, List<AddOn> addOns) {

  /** Begins a run of the node. */
  void begin(NodeDriver driver, SwimConfig config) {
    addOns.forEach(each -> each.begin(driver, config));
    dispatcher.deliver();
  }

  void afterFailure() {
    for (AddOn each : addOns) {
      each.afterFailure();
    }
  }

  void sweep() {
    for (AddOn each : addOns) {
      each.sweep();
    }
  }

  void refuseFurther() {
    for (AddOn each : addOns) {
      each.refuseFurther();
    }
  }

  void end() {
    for (AddOn each : addOns) {
      each.end();
    }
  }
}
