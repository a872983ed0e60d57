package io.gossip.spring.clients;

import feign.Client;
import feign.Request;
import feign.Target.HardCodedTarget;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.Objects;
import org.aopalliance.intercept.MethodInterceptor;
import org.springframework.beans.BeanWrapperImpl;

/**
 * Sends Feign's calls to fixed hosts past the load balancer. An application may build clients by
 * hand from the {@code Client} bean, which balances only since the starter was added.
 */
final class FeignHosts {

  private FeignHosts() {}

  /** Returns what the proxy of Spring Cloud's client does, given what it does for services. */
  static MethodInterceptor around(Object client, ServiceHosts hosts, MethodInterceptor balancing) {
    return call -> {
      if (!call.getMethod().getName().equals("execute")) {
        return call.proceed();
      }
      Request request = (Request) call.getArguments()[0];
      if (isByName(request) || isService(request.url(), hosts)) {
        return balancing.invoke(call);
      }
      Client plain = (Client) new BeanWrapperImpl(client).getPropertyValue("delegate");
      return Objects.requireNonNull(plain)
          .execute(request, (Request.Options) call.getArguments()[1]);
    };
  }

  /** Returns whether the URL was made from a name, as that of a {@code @FeignClient} is. */
  private static boolean isByName(Request request) {
    return request.requestTemplate() != null
        && request.requestTemplate().feignTarget() instanceof HardCodedTarget<?> target
        && (target.url() + "/").startsWith("http://" + target.name() + "/");
  }

  private static boolean isService(String url, ServiceHosts hosts) {
    try {
      URI uri = new URI(url);
      return Objects.requireNonNullElseGet(hosts.known(uri), () -> hosts.ask(uri));
    } catch (URISyntaxException e) { // the load balancer would refuse it, but a client may not
      return false;
    }
  }
}
