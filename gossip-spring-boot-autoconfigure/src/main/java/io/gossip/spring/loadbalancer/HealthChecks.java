package io.gossip.spring.loadbalancer;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.BeanFactoryUtils;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.loadbalancer.LoadBalancerProperties;
import org.springframework.cloud.loadbalancer.core.DelegatingServiceInstanceListSupplier;
import org.springframework.cloud.loadbalancer.core.DiscoveryClientServiceInstanceListSupplier;
import org.springframework.cloud.loadbalancer.core.HealthCheckServiceInstanceListSupplier;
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

  private static final Duration SLOW_CHECK = Duration.ofSeconds(5);
  private static final Logger log = LoggerFactory.getLogger(HealthChecks.class);

  private HealthChecks() {}

  /** Returns {@code null} if the application has no client for the checks. */
  static @Nullable ServiceInstanceListSupplier of(
      ServiceInstanceListSupplier instances,
      ConfigurableApplicationContext context,
      boolean reactive) {
    LoadBalancerProperties.HealthCheck properties = propertiesOf(instances, context);
    ServiceInstanceListSupplier checked =
        check(new Changes(instances, properties.getRefetchInstances()), context, reactive);
    Duration patience =
        properties.isUpdateResultsList()
            ? Collections.min(List.of(SLOW_CHECK, properties.getInterval()))
            : Duration.ZERO;
    return checked == null ? null : new CheckedList(checked, instances, patience, System::nanoTime);
  }

  /** Warns of a list of the application that will never learn of a new instance. */
  static void warnOfOwnLists(ConfigurableApplicationContext context) {
    for (String name :
        context.getBeanNamesForType(ServiceInstanceListSupplier.class, false, false)) {
      Object list = context.getBeanFactory().getSingleton(name);
      boolean isChecked = false;
      while (list instanceof DelegatingServiceInstanceListSupplier outer) {
        isChecked |= outer instanceof HealthCheckServiceInstanceListSupplier;
        list = outer.getDelegate();
      }
      if (isChecked
          && list instanceof DiscoveryClientServiceInstanceListSupplier source
          && !propertiesOf(source, context).getRefetchInstances()) {
        log.warn(
            "Bean {} has health checks, so it asks for the instances of {} only once, and will miss each restart: set spring.cloud.loadbalancer.health-check.refetch-instances=true",
            name,
            source.getServiceId());
        return;
      }
    }
  }

  private static LoadBalancerProperties.HealthCheck propertiesOf(
      ServiceInstanceListSupplier list, ConfigurableApplicationContext context) {
    return Objects.requireNonNullElseGet(
            context.getBean(LoadBalancerClientFactory.class).getProperties(list.getServiceId()),
            LoadBalancerProperties::new)
        .getHealthCheck();
  }

  private static @Nullable ServiceInstanceListSupplier check(
      Changes instances, ConfigurableApplicationContext context, boolean reactive) {
    ServiceInstanceListSupplierBuilder list =
        ServiceInstanceListSupplier.builder().withBase(instances);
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
      // An error would end the checks for good. Each call makes the same look-up, and gets it.
      Flux<List<ServiceInstance>> now = Flux.defer(delegate).onErrorReturn(List.of());
      return (isAskedAgain ? now : now.repeatWhen(ends -> ends.delayElements(PAUSE)))
          .distinctUntilChanged(
              all -> all.stream().map(CheckedList::nameOf).collect(Collectors.toSet()))
          .publishOn(Schedulers.boundedElastic()); // a check may block
    }
  }
}
