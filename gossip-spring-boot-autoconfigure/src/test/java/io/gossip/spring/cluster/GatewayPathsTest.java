package io.gossip.spring.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.spring.Cluster;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.cloud.client.DefaultServiceInstance;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.discovery.ReactiveDiscoveryClient;
import org.springframework.context.ConfigurableApplicationContext;
import reactor.core.publisher.Flux;

/** A gateway makes the path of a route from the service id of an instance. */
@ExtendWith(OutputCaptureExtension.class)
@Tag("slow")
class GatewayPathsTest {

  private static final String LOCATOR = "spring.cloud.gateway.server.webflux.discovery.locator.";

  private final Cluster cluster = new Cluster();

  @AfterEach
  void stop() {
    cluster.close();
  }

  @ParameterizedTest
  @CsvSource({"true, false, STOCK", "true, true, stock", "false, false, stock"})
  void aMemberKeepsThePathThatItHadThroughTheOtherRegistry(
      boolean makesRoutes, boolean lowerCase, String path, CapturedOutput output) {
    ConfigurableApplicationContext gateway =
        cluster.plain(
            UpperCaseRegistry.class,
            "stock",
            "gossip.instance.host=127.0.0.1",
            "gossip.instance.port=8081",
            LOCATOR + "enabled=" + makesRoutes,
            LOCATOR + "lower-case-service-id=" + lowerCase);
    Cluster.awaitInstances(gateway, "stock", 1);

    List<ServiceInstance> found =
        gateway.getBean(ReactiveDiscoveryClient.class).getInstances("stock").collectList().block();

    assertThat(found).extracting(ServiceInstance::getServiceId).containsExactly(path);
    assertThat(output.getAll().contains("would change to /stock/")).isEqualTo(path.equals("STOCK"));
  }

  @ParameterizedTest
  @CsvSource({"true, vault, 1", "true, stock, 0", "false, vault, 0"})
  void aGatewayWarnsOnceOfAServiceThatGetsItsRouteOnlyThroughTheCluster(
      boolean makesRoutes, String service, int warnings, CapturedOutput output) {
    ConfigurableApplicationContext gateway =
        cluster.plain(
            UpperCaseRegistry.class,
            service,
            "gossip.instance.port=8081",
            LOCATOR + "enabled=" + makesRoutes);
    Cluster.awaitInstances(gateway, service, 1);

    gateway.getBean(ReactiveDiscoveryClient.class).getInstances(service).repeat(2).blockLast();

    assertThat(output.getAll().lines().filter(line -> line.contains("gateway can reach it too")))
        .hasSize(warnings);
  }

  /** Lists the member as Eureka does. */
  static final class UpperCaseRegistry implements ReactiveDiscoveryClient {

    @Override
    public String description() {
      return "the previous registry";
    }

    @Override
    public Flux<ServiceInstance> getInstances(String serviceId) {
      return Flux.just(new DefaultServiceInstance("one", "STOCK", "127.0.0.1", 8081, false))
          .filter(each -> serviceId.equals("stock"))
          .cast(ServiceInstance.class);
    }

    @Override
    public Flux<String> getServices() {
      return Flux.just("stock");
    }
  }
}
