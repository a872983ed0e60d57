package io.gossip.spring.properties;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.GossipNode;
import io.gossip.spring.Cluster;
import io.gossip.spring.GossipInstanceProperties;
import io.gossip.spring.fleet.dns.DnsServer;
import io.gossip.spring.fleet.eureka.EurekaPort;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.env.StandardEnvironment;

class ServiceLinksTest {

  @Test
  void theVariablesOfKubernetesServicesAreNoPropertiesButStillServePlaceholders() {
    Map<String, Object> variables = new HashMap<>();
    for (String service :
        List.of(
            "EUREKA",
            "DNS",
            "BIND",
            "ADVERTISE",
            "INSTANCE",
            "SEEDS",
            "NUMBERS",
            "INSTANCE_METADATA")) {
      String name = "GOSSIP_" + service;
      variables.put(name + "_PORT", "tcp://10.0.0.9:53");
      variables.put(name + "_PORT_53_TCP", "tcp://10.0.0.9:53");
      variables.put(name + "_PORT_53_TCP_PORT", "53");
      variables.put(name + "_SERVICE_HOST", "10.0.0.9");
      variables.put(name + "_SERVICE_PORT", "53");
    }
    variables.put("GOSSIP_BIND_PORT", "0"); // the pod's own variable wins in Kubernetes too
    variables.put("GOSSIP_BIND_HOST", "127.0.0.1");
    StandardEnvironment environment =
        new StandardEnvironment() {
          @Override
          public Map<String, Object> getSystemEnvironment() {
            return variables;
          }
        };

    try (ConfigurableApplicationContext context =
        new SpringApplicationBuilder(Cluster.Application.class)
            .web(WebApplicationType.NONE)
            .environment(environment)
            .run()) {
      assertThat(context.getBean(GossipNode.class).members().self().address().getPort())
          .isNotIn(53, GossipNode.DEFAULT_PORT);
      assertThat(context.getBean(GossipInstanceProperties.class).metadata()).isEmpty();
      assertThat(context.getBeansOfType(DnsServer.class)).isEmpty();
      assertThat(context.getBeansOfType(EurekaPort.class)).isEmpty();
      assertThat(environment.resolvePlaceholders("${GOSSIP_DNS_PORT} ${gossip.dns.service.host}"))
          .isEqualTo("tcp://10.0.0.9:53 10.0.0.9");
    }
  }
}
