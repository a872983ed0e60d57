package io.gossip.spring.actuate;

import io.gossip.GossipNode;
import io.gossip.spring.GossipInstanceProperties;
import io.gossip.spring.actuate.explain.ApplicationProblems;
import io.gossip.spring.actuate.explain.CallReasons;
import io.gossip.spring.lifecycle.LocalService;
import io.gossip.spring.lifecycle.LocalServiceSettings;
import io.gossip.spring.lifecycle.ServiceDefinition;
import io.gossip.spring.service.GossipServices;
import java.util.List;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.core.env.StandardEnvironment;

/** Creates the meters of a node with all their series, outside an application. */
final class MeasuredBinder {

  private MeasuredBinder() {}

  static GossipMeterBinder of(GossipNode node, Reports reports) {
    StandardEnvironment environment = new StandardEnvironment();
    GossipInstanceProperties instance =
        Binder.get(environment).bindOrCreate("gossip.instance", GossipInstanceProperties.class);
    LocalService service =
        new LocalService(
            node,
            environment,
            ServiceDefinition.of(instance, environment, "shop", null),
            new LocalServiceSettings(true, true, true, null));
    GossipServices services = new GossipServices(node::members, true);
    ApplicationProblems problems =
        new ApplicationProblems(
            node,
            service,
            new CallReasons(services, services::whyNotListed, null, null),
            () -> null,
            null,
            List.of());
    return new GossipMeterBinder(node, reports, problems, /* hasAllSeries= */ true);
  }
}
