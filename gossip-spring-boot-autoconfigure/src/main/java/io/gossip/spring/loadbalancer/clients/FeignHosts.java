package io.gossip.spring.loadbalancer.clients;

import feign.Client;
import feign.Request;
import feign.Target;
import feign.Target.HardCodedTarget;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.Map;
import java.util.Objects;
import org.aopalliance.intercept.MethodInterceptor;
import org.springframework.beans.BeanWrapperImpl;
import org.springframework.beans.factory.config.ConfigurableBeanFactory;
import org.springframework.core.annotation.MergedAnnotations;
import org.springframework.util.ConcurrentReferenceHashMap;
import org.springframework.util.StringUtils;

/**
 * Sends Feign's calls to fixed hosts past the load balancer. An application may build clients by
 * hand from the {@code Client} bean, which balances only since the starter was added.
 */
final class FeignHosts {

  private static final String PACKAGE = "org.springframework.cloud.openfeign.";

  private final ConfigurableBeanFactory beans;
  private final ServiceHosts hosts;
  private final Map<Class<?>, Boolean> declaresUrl = new ConcurrentReferenceHashMap<>();

  FeignHosts(ConfigurableBeanFactory beans) {
    this.beans = beans;
    hosts = new ServiceHosts(beans);
  }

  /** Returns what the proxy of Spring Cloud's client does, given what it does for services. */
  MethodInterceptor around(Object client, MethodInterceptor balancing) {
    return call -> {
      if (!call.getMethod().getName().equals("execute")) {
        return call.proceed();
      }
      Request request = (Request) call.getArguments()[0];
      if (!hasOwnUrl(request) && (isByName(request) || isService(request.url()))) {
        return balancing.invoke(call);
      }
      Client plain = (Client) new BeanWrapperImpl(client).getPropertyValue("delegate");
      return Objects.requireNonNull(plain)
          .execute(request, (Request.Options) call.getArguments()[1]);
    };
  }

  /** Spring Cloud takes a client with a URL past the load balancer, but not behind a wrapper. */
  private boolean hasOwnUrl(Request request) {
    Target<?> target =
        request.requestTemplate() == null ? null : request.requestTemplate().feignTarget();
    return target != null
        && (target.getClass().getName().startsWith(PACKAGE) // its URL is a property
            || (!target.name().contains("://") // or it was built by hand
                && declaresUrl.computeIfAbsent(target.type(), this::declaresUrl)));
  }

  private boolean declaresUrl(Class<?> type) {
    String url =
        MergedAnnotations.from(type)
            .get(PACKAGE + "FeignClient")
            .getValue("url", String.class)
            .orElse("");
    try {
      return !url.contains("#{") && StringUtils.hasText(beans.resolveEmbeddedValue(url));
    } catch (IllegalArgumentException e) { // a placeholder without a value
      return false;
    }
  }

  /** Returns whether the URL was made from a name, as that of a {@code @FeignClient} is. */
  private static boolean isByName(Request request) {
    return request.requestTemplate() != null
        && request.requestTemplate().feignTarget() instanceof HardCodedTarget<?> target
        && (target.url() + "/").startsWith("http://" + target.name() + "/");
  }

  private boolean isService(String url) {
    try {
      URI uri = new URI(url);
      return Objects.requireNonNullElseGet(hosts.known(uri), () -> hosts.ask(uri));
    } catch (URISyntaxException e) { // the load balancer would refuse it, but a client may not
      return false;
    }
  }
}
