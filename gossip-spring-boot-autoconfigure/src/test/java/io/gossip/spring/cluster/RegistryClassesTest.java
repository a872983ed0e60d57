package io.gossip.spring.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.spring.Cluster;
import io.gossip.spring.discovery.GossipServiceInstance;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.cloud.client.DefaultServiceInstance;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.discovery.DiscoveryClient;
import org.springframework.cloud.loadbalancer.core.ServiceInstanceListSupplier;
import org.springframework.cloud.loadbalancer.support.LoadBalancerClientFactory;
import org.springframework.context.ConfigurableApplicationContext;

/** A member that another discovery client lists too has the class that it has there. */
@Tag("slow")
class RegistryClassesTest {

  private static final String HOST = "127.0.0.1";
  private static final int PORT = 8081;

  private static final Cluster cluster = new Cluster();
  private static volatile List<ServiceInstance> listed = List.of();
  private static ConfigurableApplicationContext stock;

  @BeforeAll
  static void start() {
    stock =
        cluster.plain(
            Registry.class,
            "stock",
            "gossip.instance.host=" + HOST,
            "gossip.instance.port=" + PORT,
            "gossip.instance.instance-id=stock-1",
            "gossip.instance.metadata.track=canary",
            "gossip.instance.metadata.registered-host=machine",
            "spring.cloud.loadbalancer.cache.enabled=false");
    Cluster.awaitInstances(stock, "stock", 1);
  }

  @AfterAll
  static void stop() {
    cluster.close();
  }

  @Test
  void itHasTheValuesOfTheMemberAndWhatTheClassAdds() {
    for (ServiceInstance found : find(new Tagged("edge"))) {
      assertThat(((Tagged) found).tag()).isEqualTo("edge");
      assertThat(found.getServiceId()).isEqualTo("STOCK");
      assertThat(found.getInstanceId()).isEqualTo("stock-1");
      assertThat(found.getMetadata()).containsEntry("track", "canary");
      assertThat(GossipServiceInstance.of(found))
          .extracting(member -> member.instance().member().id())
          .isEqualTo(Cluster.node(stock).id());
    }
  }

  @Test
  void whatTheClassAddsFollowsTheRegistry() {
    List<ServiceInstance> before = find(new Tagged("blue"));
    List<ServiceInstance> after = find(new Tagged("green"));

    assertThat(after)
        .isEqualTo(before)
        .extracting(each -> ((Tagged) each).tag())
        .containsOnly("green");
  }

  @Test
  void theApplicationCanChangeItsMetadataAsBefore() {
    ServiceInstance found = find(new Tagged("edge")).get(0);

    Objects.requireNonNull(found.getMetadata()).put("weight", "7");

    assertThat(found.getMetadata()).containsEntry("weight", "7");
    assertThat(find(new Tagged("edge")).get(0).getMetadata()).containsEntry("weight", "1");
  }

  @Test
  void theApplicationCanChangeItsAddressWithoutChangingTheRegistrysEntry() {
    Tagged entry = new Tagged("public");
    for (ServiceInstance found : find(entry)) {
      ((Tagged) found).setPort(80);
      assertThat(found.getUri()).hasToString("http://machine:80");

      ((Tagged) found).setUri(URI.create("https://shop.example"));
      assertThat(found.getUri()).hasToString("https://shop.example:443");
    }
    assertThat(entry.getPort()).isEqualTo(PORT);
  }

  @Test
  void itIsCalledAtTheHostThatTheRegistrysClientHasDetected() {
    assertThat(find(new DefaultServiceInstance("one", "stock", HOST, PORT, false)))
        .extracting(each -> each.getUri().toString())
        .containsOnly("http://machine:" + PORT);
    assertThat(find()).extracting(ServiceInstance::getHost).containsOnly(HOST);
  }

  @Test
  void ofAClassThatCannotBeExtendedItHasTheInterfaces() {
    for (ServiceInstance found : find(new Pod("shop"))) {
      assertThat(((InNamespace) found).namespace()).isEqualTo("shop");
      assertThat(found.getMetadata()).containsEntry("track", "canary");
    }
  }

  @Test
  void aClassThatAddsNothingLeavesTheMemberAsItIs() {
    assertThat(find(new DefaultServiceInstance("one", "stock", HOST, PORT, false)))
        .hasOnlyElementsOfType(GossipServiceInstance.class);
  }

  /**
   * Returns the member as the discovery client has it, and as the load balancer has it. It removes
   * the member from both lists, as applications may.
   */
  private static List<ServiceInstance> find(ServiceInstance... entries) {
    listed = List.of(entries);
    List<ServiceInstance> lookedUp = stock.getBean(DiscoveryClient.class).getInstances("stock");
    List<ServiceInstance> balanced =
        stock
            .getBean(LoadBalancerClientFactory.class)
            .getInstance("stock", ServiceInstanceListSupplier.class)
            .get()
            .blockFirst();
    assertThat(lookedUp).hasSize(1);
    assertThat(balanced).hasSize(1);
    return List.of(lookedUp.remove(0), Objects.requireNonNull(balanced).remove(0));
  }

  /** Is like the class of Consul. */
  static class Tagged extends DefaultServiceInstance {

    private final String tag;

    Tagged(String tag) {
      super("one", "STOCK", HOST, PORT, false);
      this.tag = tag;
    }

    public String tag() {
      return tag;
    }

    @Override
    public String toString() {
      return super.toString() + tag;
    }
  }

  interface InNamespace extends ServiceInstance {
    String namespace();
  }

  /** Is like the class of Kubernetes. */
  record Pod(String namespace) implements InNamespace {

    @Override
    public String getServiceId() {
      return "stock";
    }

    @Override
    public String getHost() {
      return HOST;
    }

    @Override
    public int getPort() {
      return PORT;
    }

    @Override
    public boolean isSecure() {
      return false;
    }

    @Override
    public URI getUri() {
      return URI.create("http://" + HOST + ":" + PORT);
    }

    @Override
    public Map<String, String> getMetadata() {
      return Map.of();
    }
  }

  static final class Registry implements DiscoveryClient {

    @Override
    public String description() {
      return "the previous registry";
    }

    @Override
    public List<ServiceInstance> getInstances(String serviceId) {
      return listed;
    }

    @Override
    public List<String> getServices() {
      return List.of("stock");
    }
  }
}
