package io.gossip.spring.loadbalancer.clients;

import feign.Client;
import feign.Request;
import feign.Response;
import java.io.IOException;
import java.net.http.HttpClient;
import java.util.List;
import java.util.Objects;
import org.aopalliance.intercept.MethodInterceptor;
import org.aopalliance.intercept.MethodInvocation;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.cloud.client.loadbalancer.LoadBalancedRetryFactory;
import org.springframework.cloud.client.loadbalancer.LoadBalancerClient;
import org.springframework.cloud.loadbalancer.support.LoadBalancerClientFactory;
import org.springframework.cloud.openfeign.loadbalancer.FeignBlockingLoadBalancerClient;
import org.springframework.cloud.openfeign.loadbalancer.LoadBalancerFeignRequestTransformer;
import org.springframework.cloud.openfeign.loadbalancer.RetryableFeignBlockingLoadBalancerClient;

/**
 * Sends Feign's calls to services, and repeats and ends them.
 *
 * <p>Feign gives its clients an array, so nobody sees whether a body was read. The proof that a
 * POST is unsent is a client that makes no second request for it: the failure to connect is then
 * that of the first.
 */
final class FeignSender implements MethodInterceptor {

  private static final String JDK_CLIENT = "feign.http2client.Http2Client";

  /** The client below the load balancer. */
  private final Client library;

  private final Client balancing;

  /** Feign takes {@code Redirect.NORMAL} for never, and then keeps a client that has it. */
  private final boolean mayIgnoreOption;

  /**
   * Creates the sender.
   *
   * @param springClouds the load-balancing client that Spring Cloud has declared
   */
  FeignSender(Client springClouds, BeanFactory beans) {
    library =
        springClouds instanceof FeignBlockingLoadBalancerClient plain
            ? plain.getDelegate()
            : ((RetryableFeignBlockingLoadBalancerClient) springClouds).getDelegate();
    mayIgnoreOption =
        isOfTheJdk()
            && beans.getBeanProvider(HttpClient.class).stream()
                .anyMatch(client -> client.followRedirects() == HttpClient.Redirect.NORMAL);
    balancing = isOfTheJdk() ? withEndableLibrary(springClouds, beans) : springClouds;
  }

  @Override
  public Object invoke(MethodInvocation execute) throws IOException {
    Request request = (Request) execute.getArguments()[0];
    Request.Options options = (Request.Options) execute.getArguments()[1];
    try (BlockingAttempts attempts = BlockingAttempts.open()) {
      Response response =
          attempts.send(
              () -> balancing.execute(request, options),
              () ->
                  Requests.isIdempotent(request.httpMethod().name())
                      || makesOneRequest(request, options));
      return WatchedFeignBody.addTo(response, attempts.last());
    }
  }

  /**
   * Feign's own client streams a body, and {@code HttpURLConnection} then follows no redirect and
   * does not try again. The JDK's client tries again only if the method is idempotent.
   */
  private boolean makesOneRequest(Request request, Request.Options options) {
    return isOfTheJdk()
        ? !options.isFollowRedirects() && !mayIgnoreOption
        : library.getClass().getPackageName().equals(Client.class.getPackageName())
            && request.length() > 0;
  }

  private boolean isOfTheJdk() {
    return library.getClass().getName().equals(JDK_CLIENT);
  }

  /**
   * Returns a copy of Spring Cloud's client. Around the library it runs code of the application and
   * the pauses of retries, which must get no interrupt.
   */
  private Client withEndableLibrary(Client springClouds, BeanFactory beans) {
    LoadBalancerClient balancer = beans.getBeanProvider(LoadBalancerClient.class).getIfUnique();
    LoadBalancerClientFactory contexts =
        beans.getBeanProvider(LoadBalancerClientFactory.class).getIfUnique();
    if (balancer == null || contexts == null) {
      return springClouds;
    }
    List<LoadBalancerFeignRequestTransformer> transformers =
        beans.getBeanProvider(LoadBalancerFeignRequestTransformer.class).orderedStream().toList();
    if (springClouds instanceof FeignBlockingLoadBalancerClient) {
      return new FeignBlockingLoadBalancerClient(
          this::sendEndably, balancer, contexts, transformers);
    }
    LoadBalancedRetryFactory retries =
        beans.getBeanProvider(LoadBalancedRetryFactory.class).getIfUnique();
    return retries == null
        ? springClouds
        : new RetryableFeignBlockingLoadBalancerClient(
            this::sendEndably, balancer, retries, contexts, transformers);
  }

  private Response sendEndably(Request request, Request.Options options) throws IOException {
    BlockingAttempts attempts = Objects.requireNonNull(BlockingAttempts.current());
    Response response = attempts.interruptibly(() -> library.execute(request, options));
    Attempt attempt = attempts.last();
    Response.Body body = response.body();
    return attempt == null || body == null
        ? response
        : response.toBuilder()
            .body(new EndableStream(body.asInputStream(), attempt), body.length())
            .build();
  }
}
