package io.gossip.spring.support.isolation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.Mockito.doReturn;

import io.gossip.spring.Cluster;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.cloud.client.DefaultServiceInstance;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.discovery.DiscoveryClient;
import org.springframework.cloud.client.loadbalancer.LoadBalancerClient;
import org.springframework.test.annotation.DirtiesContext;
import org.springframework.test.context.bean.override.mockito.MockitoSpyBean;

/** A test of an application that stubs a service in the application's discovery client. */
@SpringBootTest(
    classes = Cluster.Application.class,
    properties = {
      "server.port=0",
      "spring.main.banner-mode=off",
      "spring.cloud.discovery.reactive.enabled=false"
    })
@DirtiesContext
class SpiedDiscoveryClientTest {

  @MockitoSpyBean private DiscoveryClient discovery;

  @Test
  void theLoadBalancerChoosesTheStub(@Autowired LoadBalancerClient balancer) {
    ServiceInstance stub = new DefaultServiceInstance("stub", "stock", "127.0.0.1", 8081, false);
    doReturn(List.of(stub)).when(discovery).getInstances("stock");

    assertThat(balancer.choose("stock")).isSameAs(stub);
  }
}
