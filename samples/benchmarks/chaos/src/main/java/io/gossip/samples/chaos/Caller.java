package io.gossip.samples.chaos;

import io.gossip.spring.discovery.ServiceInstances;
import io.gossip.spring.loadbalancer.calls.CallTable;
import io.gossip.spring.loadbalancer.calls.Standing;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.restclient.autoconfigure.RestClientBuilderConfigurer;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.loadbalancer.LoadBalanced;
import org.springframework.cloud.loadbalancer.annotation.LoadBalancerClients;
import org.springframework.cloud.loadbalancer.core.RandomLoadBalancer;
import org.springframework.cloud.loadbalancer.core.ReactorLoadBalancer;
import org.springframework.cloud.loadbalancer.core.ServiceInstanceListSupplier;
import org.springframework.cloud.loadbalancer.support.LoadBalancerClientFactory;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Scope;
import org.springframework.web.client.RestClient;

/**
 * Calls the inventory by its name at a constant rate, however long the answers take, and reports
 * the result of each call and the instances in rotation. Starts when it receives a line on standard
 * input, and continues until the process ends.
 */
@SpringBootApplication
@LoadBalancerClients(defaultConfiguration = Caller.RandomChoice.class)
public class Caller {

  private static final String SERVICE = "inventory";
  private static final long CHECK_MILLIS = 2;

  /**
   * Starts the application. It has the usual properties, and {@code --rate} for its calls per
   * second.
   */
  public static void main(String[] args) throws IOException {
    Parent.endWithParent();
    ConfigurableApplicationContext context =
        new SpringApplicationBuilder(Caller.class)
            .properties("spring.config.name=customer")
            .run(args);
    double rate = Double.parseDouble(context.getEnvironment().getRequiredProperty("rate"));
    Thread watch = new Thread(() -> watchRotation(context), "rotation");
    watch.setDaemon(true);
    watch.start();
    if (System.in.read() >= 0) {
      call(context.getBean(RestClient.Builder.class).build(), rate);
    }
  }

  /** Creates clients with timeouts and all other settings of Spring Boot's properties. */
  @Bean
  @LoadBalanced
  @Scope("prototype")
  RestClient.Builder restClientBuilder(RestClientBuilderConfigurer boot) {
    return boot.configure(RestClient.builder());
  }

  private static void watchRotation(ConfigurableApplicationContext context) {
    LoadBalancerClientFactory clients = context.getBean(LoadBalancerClientFactory.class);
    ServiceInstanceListSupplier supplier =
        Objects.requireNonNull(clients.getInstance(SERVICE, ServiceInstanceListSupplier.class));
    CallTable calls = context.getBean(CallTable.class);
    List<String> before = List.of();
    while (true) {
      List<ServiceInstance> found = Objects.requireNonNull(supplier.get().blockFirst());
      List<String> now =
          found.stream()
              .filter(each -> !isQuarantined(calls, each))
              .map(ServiceInstance::getInstanceId)
              .toList();
      if (!now.equals(before)) {
        before = now;
        Line.report(Line.ROTATION, Line.now(), String.join(" ", now));
      }
      pause(CHECK_MILLIS * 1_000_000);
    }
  }

  private static boolean isQuarantined(CallTable calls, ServiceInstance instance) {
    return calls.of(SERVICE).standings().get(ServiceInstances.identity(instance))
        == Standing.QUARANTINED;
  }

  private static void call(RestClient client, double rate) {
    ExecutorService callers = Executors.newCachedThreadPool();
    long begun = System.nanoTime();
    long begunAt = Line.now();
    for (long i = 0; ; i++) {
      long due = (long) (i * 1e9 / rate);
      pause(begun + due - System.nanoTime());
      callers.execute(() -> call(client, begunAt + due / 1_000));
    }
  }

  private static void call(RestClient client, long due) {
    try {
      Answer answer =
          client.get().uri("http://" + SERVICE + "/stock/apple").retrieve().body(Answer.class);
      Line.report(Line.CALL, due, Line.now() - due, Objects.requireNonNull(answer).instance());
    } catch (RuntimeException e) {
      Throwable cause = e;
      while (cause.getCause() != null) {
        cause = cause.getCause();
      }
      Line.report(Line.FAILED, due, Line.now() - due, cause.getClass().getSimpleName());
    }
  }

  private static void pause(long nanos) {
    try {
      TimeUnit.NANOSECONDS.sleep(nanos);
    } catch (InterruptedException e) {
      throw new IllegalStateException(e);
    }
  }

  /** Spring Cloud's random load balancer, in the context of each service. */
  @ConditionalOnProperty({"random-balancer", LoadBalancerClientFactory.PROPERTY_NAME})
  static class RandomChoice {

    @Bean
    ReactorLoadBalancer<ServiceInstance> randomLoadBalancer(
        ObjectProvider<ServiceInstanceListSupplier> list) {
      return new RandomLoadBalancer(list, SERVICE);
    }
  }

  /** The part of an answer that is read. */
  record Answer(String instance) {}
}
