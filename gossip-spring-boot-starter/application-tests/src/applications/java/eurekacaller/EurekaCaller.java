package eurekacaller;

import com.netflix.appinfo.InstanceInfo;
import io.gossip.spring.discovery.GossipServiceInstance;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.discovery.DiscoveryClient;
import org.springframework.cloud.client.loadbalancer.LoadBalancerClient;
import org.springframework.cloud.netflix.eureka.EurekaServiceInstance;
import org.springframework.http.client.ClientHttpRequestInterceptor;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RestController;

/** An application that casts instances to Eureka's class, and injects all interceptors. */
@SpringBootApplication
@RestController
public class EurekaCaller {

  private final DiscoveryClient discovery;
  private final LoadBalancerClient balancer;
  private final List<ClientHttpRequestInterceptor> interceptors;

  EurekaCaller(
      DiscoveryClient discovery,
      LoadBalancerClient balancer,
      List<ClientHttpRequestInterceptor> interceptors) {
    this.discovery = discovery;
    this.balancer = balancer;
    this.interceptors = interceptors;
  }

  public static void main(String[] args) {
    SpringApplication.run(EurekaCaller.class, args);
  }

  /** Returns a line for each instance, and one for the load balancer's choice. */
  @GetMapping("/entries/{service}")
  String entries(@PathVariable String service) {
    return Stream.concat(json(service).stream(), Stream.ofNullable(balancer.choose(service)))
        .map(EurekaCaller::describe)
        .collect(Collectors.joining("\n"));
  }

  @GetMapping("/interceptors")
  String interceptors() {
    return interceptors.toString();
  }

  @GetMapping("/json/{service}")
  List<ServiceInstance> json(@PathVariable String service) {
    return discovery.getInstances(service);
  }

  private static String describe(ServiceInstance instance) {
    InstanceInfo info = ((EurekaServiceInstance) instance).getInstanceInfo();
    return "%s %s %s %d %s %s"
        .formatted(
            GossipServiceInstance.of(instance) == null ? "other" : "member",
            instance.getServiceId(),
            instance.getInstanceId(),
            info.getPort(),
            info.getStatus(),
            info.getHealthCheckUrl());
  }
}
