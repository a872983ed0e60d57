package io.gossip.spring.loadbalancer;

import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.BeanFactoryUtils;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.loadbalancer.LoadBalancerProperties;
import org.springframework.cloud.loadbalancer.core.DelegatingServiceInstanceListSupplier;
import org.springframework.cloud.loadbalancer.core.ServiceInstanceListSupplier;
import org.springframework.cloud.loadbalancer.core.ServiceInstanceListSupplierBuilder;
import org.springframework.cloud.loadbalancer.support.LoadBalancerClientFactory;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.util.ClassUtils;
import reactor.core.publisher.Flux;
import reactor.core.scheduler.Schedulers;

/**
 * Builds Spring Cloud's list with health checks, which by itself asks for the instances only once.
 */
final class HealthChecks {

  private static final Duration PAUSE = Duration.ofSeconds(1);

  private HealthChecks() {}

  /** Returns {@code null} if the application has no client for the checks. */
  static @Nullable ServiceInstanceListSupplier of(
      ServiceInstanceListSupplier instances,
      ConfigurableApplicationContext context,
      boolean reactive) {
    LoadBalancerProperties properties =
        context.getBean(LoadBalancerClientFactory.class).getProperties(instances.getServiceId());
    boolean asksAgain = properties != null && properties.getHealthCheck().getRefetchInstances();
    ServiceInstanceListSupplierBuilder list =
        ServiceInstanceListSupplier.builder().withBase(new Changes(instances, asksAgain));
    if (reactive && has(context, "reactive.function.client.WebClient$Builder")) {
      return list.withHealthChecks().build(context);
    }
    if (has(context, "client.RestTemplate")) {
      return list.withBlockingHealthChecks().build(context);
    }
    return has(context, "client.RestClient")
        ? list.withBlockingRestClientHealthChecks().build(context)
        : null;
  }

  private static boolean has(ConfigurableApplicationContext context, String client) {
    String type = "org.springframework.web." + client;
    ClassLoader loader = context.getClassLoader();
    return ClassUtils.isPresent(type, loader)
        && BeanFactoryUtils.beanNamesForTypeIncludingAncestors(
                    context, ClassUtils.resolveClassName(type, loader))
                .length
            > 0;
  }

  /** Emits the instances again when they have changed, unless Spring Cloud asks again itself. */
  private static final class Changes extends DelegatingServiceInstanceListSupplier {
    private final boolean isAskedAgain;

    Changes(ServiceInstanceListSupplier instances, boolean isAskedAgain) {
      super(instances);
      this.isAskedAgain = isAskedAgain;
    }

    @Override
    public Flux<List<ServiceInstance>> get() {
      Flux<List<ServiceInstance>> now = Flux.defer(delegate).onErrorReturn(List.of());
      return (isAskedAgain ? now : now.repeatWhen(ends -> ends.delayElements(PAUSE)))
          .distinctUntilChanged(
              all ->
                  all.stream()
                      .map(each -> each.getInstanceId() + " " + each.getUri())
                      .collect(Collectors.toSet()))
          .publishOn(Schedulers.boundedElastic()); // a check may block
    }
  }
}
