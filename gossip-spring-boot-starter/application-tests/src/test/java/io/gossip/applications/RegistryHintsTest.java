package io.gossip.applications;

import static io.gossip.applications.Pom.cloud;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The members of other registries' clients that the starter finds by name. */
@Tag("slow")
class RegistryHintsTest {

  private static final String CLOUD = "org.springframework.cloud.";

  @Test
  void thoseOfEurekaExistAndAreKeptInANativeImage() {
    assertKept(
        "netflix-eureka-client",
        "com.netflix.appinfo.ApplicationInfoManager#registerAppMetadata()",
        "com.netflix.appinfo.HealthCheckHandler#getStatus()",
        "com.netflix.appinfo.InstanceInfo#getOverriddenStatus()",
        "com.netflix.appinfo.InstanceInfo$Builder#enablePort()",
        "com.netflix.appinfo.InstanceInfo$PortType#values()",
        "com.netflix.discovery.DiscoveryClient#getApplication()",
        "com.netflix.discovery.DiscoveryClient#isShutdown",
        "com.netflix.discovery.EurekaClientConfig#shouldRegisterWithEureka()",
        "com.netflix.discovery.shared.Application#getByInstanceId()",
        CLOUD + "netflix.eureka.CloudEurekaClient#getInstanceInfo()",
        CLOUD + "netflix.eureka.EurekaClientConfigBean#shouldFetchRegistry()",
        CLOUD + "netflix.eureka.EurekaInstanceConfigBean#getInitialStatus()",
        CLOUD + "netflix.eureka.EurekaServiceInstance#new",
        CLOUD + "netflix.eureka.serviceregistry.EurekaRegistration#getEurekaClient()");
  }

  @Test
  void soDoThoseOfConsul() {
    assertKept(
        "consul-discovery",
        CLOUD + "consul.discovery.ConsulDiscoveryProperties#isRegister()",
        CLOUD + "consul.discovery.ConsulServiceInstance#new",
        CLOUD + "consul.model.http.agent.NewService#getTags()",
        CLOUD + "consul.model.http.health.HealthService#setChecks()",
        CLOUD + "consul.model.http.health.HealthService$Node#setAddress()",
        CLOUD + "consul.model.http.health.HealthService$Service#setTags()",
        CLOUD + "consul.serviceregistry.ConsulRegistration#getService()");
  }

  @Test
  void soDoThoseOfZooKeeper() {
    assertKept(
        "zookeeper-discovery",
        CLOUD + "zookeeper.discovery.ZookeeperDiscoveryProperties#isRegister()",
        CLOUD + "zookeeper.discovery.ZookeeperDiscoveryProperties#getMetadata()");
  }

  private static void assertKept(String client, String... members) {
    Application program = Application.compile("hints.Hints", Pom.of(Pom.STARTER, cloud(client)));
    try (ApplicationProcess process = program.start(client, members)) {
      assertThat(process.awaitExit()).as(process.output()).isZero();
      assertThat(process.output().lines())
          .containsAll(List.of(members).stream().map(each -> each + " is kept").toList());
    }
  }
}
