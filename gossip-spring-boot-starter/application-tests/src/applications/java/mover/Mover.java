package mover;

import io.gossip.spring.service.GossipServices;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CountDownLatch;
import java.util.stream.Collectors;
import org.springframework.beans.BeanWrapperImpl;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.boot.CommandLineRunner;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.boot.availability.AvailabilityChangeEvent;
import org.springframework.boot.availability.ReadinessState;
import org.springframework.boot.context.event.ApplicationStartedEvent;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.cloud.client.discovery.DiscoveryClient;
import org.springframework.cloud.client.discovery.event.InstanceRegisteredEvent;
import org.springframework.cloud.client.loadbalancer.LoadBalanced;
import org.springframework.cloud.context.refresh.ContextRefresher;
import org.springframework.cloud.context.scope.refresh.RefreshScopeRefreshedEvent;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Primary;
import org.springframework.context.event.EventListener;
import org.springframework.core.env.Environment;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.client.RestClient;

/** An application that was written for another registry. Tests change its health and readiness. */
@SpringBootApplication
public class Mover {

  private static volatile String health = "UP";

  public static void main(String[] args) {
    SpringApplication.run(Mover.class, args);
  }

  @Bean
  @Primary
  RestClient.Builder plain() {
    return RestClient.builder();
  }

  @Bean
  @LoadBalanced
  RestClient.Builder byName() {
    return RestClient.builder();
  }

  @Bean
  HealthIndicator database() {
    return () -> Health.status(health).build();
  }

  @Bean
  CommandLineRunner consumer() {
    return arguments -> {
      if (List.of(arguments).contains("--endless-runner=true")) {
        new CountDownLatch(1).await();
      }
    };
  }

  /** Changes a bean as code would: {@code --in-code=bean property value}. */
  @Bean
  static BeanPostProcessor settingInCode(Environment environment) {
    String[] setting = environment.getProperty("in-code", "").split(" ");
    return new BeanPostProcessor() {
      @Override
      public Object postProcessAfterInitialization(Object bean, String name) {
        if (name.equals(setting[0])) {
          new BeanWrapperImpl(bean).setPropertyValue(setting[1], setting[2]);
        }
        return bean;
      }
    };
  }

  @EventListener
  void registered(InstanceRegisteredEvent<?> event) {
    System.out.println("Registered with " + event.getConfig().getClass().getSimpleName());
  }

  /** Runs after the listener of Eureka's client, which is a bean. */
  @EventListener
  void watchRefreshes(ApplicationStartedEvent started) {
    started
        .getApplicationContext()
        .addApplicationListener(event -> {
          if (event instanceof RefreshScopeRefreshedEvent) {
            System.out.println("The refresh has ended");
          }
        });
  }

  @RestController
  static class Answers {

    private final ApplicationContext context;
    private final DiscoveryClient discovery;
    private final RestClient client;

    Answers(
        ApplicationContext context,
        DiscoveryClient discovery,
        @LoadBalanced RestClient.Builder builder) {
      this.context = context;
      this.discovery = discovery;
      this.client = builder.build();
      String early = property("look-up-early");
      if (early != null) {
        System.out.println("Found early: " + instances(early));
      }
    }

    @GetMapping("/property/{name}")
    String property(@PathVariable String name) {
      return context.getEnvironment().getProperty(name);
    }

    /** Returns a line for each instance, with its address and metadata. */
    @GetMapping("/instances/{service}")
    String instances(@PathVariable String service) {
      return discovery.getInstances(service).stream()
          .map(instance -> instance.getUri() + " " + new TreeMap<>(instance.getMetadata()))
          .collect(Collectors.joining("\n"));
    }

    /** Returns the addresses of the members that are UP, whatever other registries say. */
    @GetMapping("/up-members")
    String upMembers() {
      GossipServices services = context.getBean(GossipServices.class);
      return services.names().stream()
          .flatMap(name -> services.instances(name).stream())
          .map(instance -> instance.service().uri().toString())
          .collect(Collectors.joining("\n"));
    }

    /** Returns the port of the instance that answers. */
    @GetMapping("/call/{service}")
    String call(@PathVariable String service) {
      String url = "http://" + service + "/property/server.port";
      return client.get().uri(url).retrieve().body(String.class);
    }

    @GetMapping("/health/{status}")
    void health(@PathVariable String status) {
      health = status;
    }

    @GetMapping("/readiness/{state}")
    void readiness(@PathVariable ReadinessState state) {
      AvailabilityChangeEvent.publish(context, state);
    }

    /** Changes an entry in the way that Eureka's client offers for this. */
    @GetMapping("/eureka-metadata/{key}/{value}")
    void metadata(@PathVariable String key, @PathVariable String value) throws Exception {
      Object manager = context.getBean("eurekaApplicationInfoManager");
      manager
          .getClass()
          .getMethod("registerAppMetadata", Map.class)
          .invoke(manager, Map.of(key, value));
    }

    @GetMapping("/leave-eureka")
    void leaveEureka() throws Exception {
      Object client = context.getBean("eurekaClient");
      client.getClass().getMethod("shutdown").invoke(client);
    }

    @GetMapping("/refresh")
    void refresh() {
      context.getBean(ContextRefresher.class).refresh();
    }
  }
}
