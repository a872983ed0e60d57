package caching;

import org.springframework.boot.SpringApplication;
import org.springframework.cloud.loadbalancer.annotation.LoadBalancerClient;
import org.springframework.context.annotation.Configuration;
import partner.Partner;

/** The partner with a list of instances of its own, which uses the load balancer's cache. */
@Configuration(proxyBeanMethods = false)
@LoadBalancerClient(name = "partner", configuration = OwnList.class)
public class Caching {

  public static void main(String[] args) {
    SpringApplication.run(new Class<?>[] {Partner.class, Caching.class}, args);
  }
}
