package io.gossip.spring.autoconfigure;

import io.gossip.GossipNode;
import io.gossip.spring.GossipProperties;
import io.gossip.spring.actuate.Explanations;
import io.gossip.spring.actuate.GossipDescriptor;
import io.gossip.spring.actuate.GossipEndpoint;
import io.gossip.spring.actuate.GossipEventsEndpoint;
import io.gossip.spring.actuate.GossipInstancesEndpoint;
import io.gossip.spring.actuate.GossipKeysEndpoint;
import io.gossip.spring.actuate.MessageCounts;
import io.gossip.spring.actuate.Reports;
import io.gossip.spring.actuate.ShownValues;
import io.gossip.spring.actuate.explain.ApplicationProblems;
import io.gossip.spring.actuate.history.EventHistory;
import io.gossip.spring.keys.GossipKeys;
import io.gossip.spring.keys.OwnCertificate;
import io.gossip.spring.lifecycle.GossipLeaveLifecycle;
import io.gossip.spring.lifecycle.LocalService;
import io.gossip.spring.loadbalancer.calls.CallTable;
import io.gossip.spring.loadbalancer.damping.FlapScores;
import io.gossip.spring.service.GossipServices;
import io.gossip.spring.service.Shares;
import java.util.Locale;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.actuate.autoconfigure.endpoint.condition.ConditionalOnAvailableEndpoint;
import org.springframework.boot.actuate.endpoint.SanitizingFunction;
import org.springframework.boot.actuate.endpoint.annotation.Endpoint;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Conditional;

/**
 * The endpoints {@code gossip}, {@code gossipevents}, {@code gossipinstances} and {@code
 * gossipkeys}.
 */
@AutoConfiguration(after = GossipAutoConfiguration.class)
@ConditionalOnClass({Endpoint.class, ConditionalOnAvailableEndpoint.class})
@ConditionalOnBean(GossipNode.class)
public final class GossipEndpointAutoConfiguration {

  @Bean
  @ConditionalOnMissingBean
  @ConditionalOnAvailableEndpoint
  GossipEndpoint gossipEndpoint(
      GossipNode node,
      Reports reports,
      LocalService service,
      GossipLeaveLifecycle leaving,
      GossipServices services,
      ApplicationProblems problems,
      ObjectProvider<FlapScores> scores,
      ObjectProvider<OwnCertificate> certificate,
      ObjectProvider<MessageCounts.Source> messages,
      ObjectProvider<CallTable> calls,
      ApplicationContext context) {

    return new GossipEndpoint(
        node,
        reports,
        service,
        leaving,
        services,
        new Explanations(
            () -> GossipDescriptor.Problem.allOf(problems),
            problems.reasons(),
            scores.getIfAvailable(),
            messages.getIfAvailable(() -> MessageCounts.Source.NONE)::counts,
            calls.getIfAvailable(),
            context.getBeanProvider(Shares.Source.class).getIfAvailable(() -> Shares.Source.NONE)),
        certificate.getIfAvailable(),
        ShownValues.at("gossip", context));
  }

  /** Absent if {@code gossip.events.history} is 0, or if nobody could read it. */
  @Bean
  @ConditionalOnMissingBean
  @Conditional(OnHistory.class)
  @ConditionalOnAvailableEndpoint(GossipEventsEndpoint.class)
  EventHistory gossipEventHistory(GossipProperties properties) {
    return new EventHistory(properties.events().history());
  }

  @Bean
  @ConditionalOnMissingBean
  @ConditionalOnAvailableEndpoint
  @ConditionalOnBean(EventHistory.class)
  GossipEventsEndpoint gossipEventsEndpoint(EventHistory history) {
    return new GossipEventsEndpoint(history);
  }

  @Bean
  @ConditionalOnMissingBean
  @ConditionalOnAvailableEndpoint
  @ConditionalOnBean(GossipKeys.class)
  GossipKeysEndpoint gossipKeysEndpoint(GossipNode node, ObjectProvider<GossipKeys> keys) {
    return new GossipKeysEndpoint(node, keys.getIfAvailable());
  }

  @Bean
  @ConditionalOnMissingBean
  @ConditionalOnAvailableEndpoint
  GossipInstancesEndpoint gossipInstancesEndpoint(
      GossipNode node, GossipServices services, ApplicationContext context) {
    return new GossipInstancesEndpoint(node, services, ShownValues.at("gossipinstances", context));
  }

  /** Hides encryption keys in all endpoints, even if these show the values of other properties. */
  @Bean
  SanitizingFunction gossipKeySanitizer() {
    return SanitizingFunction.sanitizeValue().ifMatches(data -> isEncryptionKey(data.getKey()));
  }

  /**
   * Returns whether the property holds keys, in any notation, such as GOSSIP_ENCRYPTION_KEYS_0, and
   * with any default locale.
   */
  private static boolean isEncryptionKey(String property) {
    return property
        .toLowerCase(Locale.ROOT)
        .replaceAll("[^a-z]", "")
        .contains("gossipencryptionkeys");
  }
}
