package io.gossip.spring.loadbalancer;

import io.gossip.GossipNode;
import io.gossip.spring.GossipProperties;
import io.gossip.spring.diagnostics.InvalidGossipPropertyException;
import io.gossip.spring.diagnostics.PropertyRules;
import io.gossip.spring.loadbalancer.calls.AnnouncedLoad;
import io.gossip.spring.loadbalancer.calls.CallRules;
import io.gossip.spring.loadbalancer.calls.CallTable;
import io.gossip.spring.loadbalancer.calls.LeastBusy;
import io.gossip.spring.loadbalancer.clients.AttemptRules;
import io.gossip.spring.loadbalancer.damping.FlapScores;
import io.gossip.spring.loadbalancer.portcheck.DoubtedInstances;
import io.gossip.spring.loadbalancer.portcheck.LostCalls;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.springframework.core.io.support.SpringFactoriesLoader;
import org.springframework.core.io.support.SpringFactoriesLoader.ArgumentResolver;

/**
 * What the load balancers of all services share.
 *
 * @param table what is known of the calls to each instance
 */
public record Balancing(CallTable table, LostCalls lost, AttemptRules rules, LeastBusy leastBusy) {

  private static final String PREFIX = "gossip.loadbalancer.";

  /**
   * Creates the parts.
   *
   * @param scores {@code null} without the damping of flaps
   * @param ends gets what has to be stopped after the last bean
   */
  public static Balancing of(
      GossipNode node,
      GossipProperties properties,
      CallTable table,
      InstanceChoices choices,
      @Nullable FlapScores scores,
      Consumer<AutoCloseable> ends) {
    GossipProperties.Loadbalancer balancer = properties.loadbalancer();
    PropertyRules.positive(PREFIX + "end-lost-calls-after", balancer.endLostCallsAfter());
    DoubtedInstances doubted =
        new DoubtedInstances(
            table, node::reportFailure, scores == null ? id -> {} : scores::penalizeReturn);
    table.whenDoubted(doubted::add);
    ends.accept(doubted::stop);
    LostCalls lost =
        new LostCalls(
            balancer.endLostCallsAfter(), node::members, choices::callees, doubted::addSilent);
    ends.accept(lost::stop);
    List<AnnouncedLoad> loads =
        SpringFactoriesLoader.forDefaultResourceLocation(AnnouncedLoad.class.getClassLoader())
            .load(
                AnnouncedLoad.class,
                ArgumentResolver.of(GossipNode.class, node)
                    .and(GossipProperties.class, properties));
    return new Balancing(
        table,
        lost,
        new AttemptRules(
            balancer.repeatUnsentCalls(),
            balancer.retryBrokenCalls(),
            balancer.endLostCalls() ? lost : null),
        new LeastBusy(
            loads.isEmpty() ? instance -> Double.NaN : loads.getFirst(),
            bound -> ThreadLocalRandom.current().nextInt(bound)));
  }

  /** Returns an empty table that follows these properties. */
  public static CallTable table(GossipProperties.Loadbalancer balancer) {
    GossipProperties.Feedback feedback = balancer.feedback();
    PropertyRules.notNegative(PREFIX + "slow-start", balancer.slowStart());
    if (feedback.enabled()) {
      PropertyRules.positive(PREFIX + "feedback.quarantine", feedback.quarantine());
      PropertyRules.notNegative(PREFIX + "feedback.min-wait", feedback.minWait());
      if (!(feedback.phiThreshold() >= 1 && feedback.phiThreshold() <= CallRules.MAX_PHI)) {
        throw new InvalidGossipPropertyException(
            PREFIX + "feedback.phi-threshold",
            feedback.phiThreshold(),
            "must be 1 to " + CallRules.MAX_PHI);
      }
    }
    CallRules rules =
        new CallRules(
            feedback.enabled(),
            feedback.errors(),
            feedback.overload(),
            feedback.quarantine(),
            feedback.minWait(),
            feedback.phiThreshold(),
            balancer.slowStart());
    return new CallTable(rules, System::nanoTime);
  }
}
