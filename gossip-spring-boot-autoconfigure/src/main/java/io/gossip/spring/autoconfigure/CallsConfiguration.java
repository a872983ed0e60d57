package io.gossip.spring.autoconfigure;

import io.gossip.GossipNode;
import io.gossip.spring.GossipProperties;
import io.gossip.spring.diagnostics.InvalidGossipPropertyException;
import io.gossip.spring.diagnostics.PropertyRules;
import io.gossip.spring.lifecycle.AfterLastBean;
import io.gossip.spring.loadbalancer.InstanceChoices;
import io.gossip.spring.loadbalancer.calls.AnnouncedLoad;
import io.gossip.spring.loadbalancer.calls.CallRules;
import io.gossip.spring.loadbalancer.calls.CallTable;
import io.gossip.spring.loadbalancer.calls.LeastBusy;
import io.gossip.spring.loadbalancer.clients.AttemptRules;
import io.gossip.spring.loadbalancer.damping.FlapScores;
import io.gossip.spring.loadbalancer.portcheck.DoubtedInstances;
import io.gossip.spring.loadbalancer.portcheck.LostCalls;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Lazy;
import org.springframework.core.io.support.SpringFactoriesLoader;
import org.springframework.core.io.support.SpringFactoriesLoader.ArgumentResolver;

/** Learns from the load balancer's calls which instances work. */
@Configuration(proxyBeanMethods = false)
@Lazy(false) // the beans check properties, and nothing asks for one of them
class CallsConfiguration {

  private static final String PREFIX = "gossip.loadbalancer.";

  @Bean
  CallTable gossipCallTable(GossipProperties properties) {
    return new CallTable(rules(properties.loadbalancer()), System::nanoTime);
  }

  @Bean
  DoubtedInstances gossipDoubtedInstances(
      CallTable table, GossipNode node, ObjectProvider<FlapScores> scores, AfterLastBean last) {
    DoubtedInstances doubted =
        new DoubtedInstances(
            table,
            node::reportFailure,
            id -> scores.ifAvailable(known -> known.penalizeReturn(id)));
    table.whenDoubted(doubted::add);
    last.add(doubted::stop);
    return doubted;
  }

  @Bean
  LostCalls gossipLostCalls(
      GossipNode node,
      InstanceChoices choices,
      DoubtedInstances doubted,
      GossipProperties properties,
      AfterLastBean last) {
    Duration silence = properties.loadbalancer().endLostCallsAfter();
    PropertyRules.positive(PREFIX + "end-lost-calls-after", silence);
    LostCalls lost = new LostCalls(silence, node::members, choices::callees, doubted::addSilent);
    last.add(lost::stop);
    return lost;
  }

  @Bean
  AttemptRules gossipAttemptRules(GossipProperties properties, LostCalls lost) {
    GossipProperties.Loadbalancer balancer = properties.loadbalancer();
    return new AttemptRules(balancer.repeatUnsentCalls(), balancer.endLostCalls() ? lost : null);
  }

  @Bean
  LeastBusy gossipLeastBusy(GossipNode node, GossipProperties properties) {
    List<AnnouncedLoad> loads =
        SpringFactoriesLoader.forDefaultResourceLocation(AnnouncedLoad.class.getClassLoader())
            .load(
                AnnouncedLoad.class,
                ArgumentResolver.of(GossipNode.class, node)
                    .and(GossipProperties.class, properties));
    return new LeastBusy(
        loads.isEmpty() ? instance -> Double.NaN : loads.get(0),
        bound -> ThreadLocalRandom.current().nextInt(bound));
  }

  private static CallRules rules(GossipProperties.Loadbalancer balancer) {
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
    return new CallRules(
        feedback.enabled(),
        feedback.errors(),
        feedback.overload(),
        feedback.quarantine(),
        feedback.minWait(),
        feedback.phiThreshold(),
        balancer.slowStart());
  }
}
