package io.gossip.spring.loadbalancer.clients;

import feign.Client;
import feign.Request;
import feign.Response;
import io.gossip.spring.addressee.Addressee;
import io.gossip.spring.lane.Lane;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.aopalliance.intercept.MethodInterceptor;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;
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
    balancing = withWatchedLibrary(springClouds, beans);
  }

  @Override
  public Object invoke(MethodInvocation execute) throws IOException {
    Request request = inLane((Request) execute.getArguments()[0]);
    Request.Options options = (Request.Options) execute.getArguments()[1];
    try (BlockingAttempts attempts = BlockingAttempts.open()) {
      Response response =
          attempts.send(
              request.httpMethod().name(),
              () -> balancing.execute(request, options),
              () -> makesOneRequest(request, options));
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
   * Returns a copy of Spring Cloud's client. Only there is the chosen instance known before the
   * library runs. Around the library it runs code of the application and the pauses of retries,
   * which must get no interrupt.
   */
  private Client withWatchedLibrary(Client springClouds, BeanFactory beans) {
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
          this::sendAddressed, balancer, contexts, transformers);
    }
    LoadBalancedRetryFactory retries =
        beans.getBeanProvider(LoadBalancedRetryFactory.class).getIfUnique();
    return retries == null
        ? springClouds
        : new RetryableFeignBlockingLoadBalancerClient(
            this::sendAddressed, balancer, retries, contexts, transformers);
  }

  private Response sendAddressed(Request request, Request.Options options) throws IOException {
    BlockingAttempts attempts = Objects.requireNonNull(BlockingAttempts.current());
    Attempt attempt = attempts.last();
    if (attempt == null || attempt.addressee() == null) {
      return send(request, options, attempts);
    }
    URI url = URI.create(request.url());
    Response response =
        send(withHeader(request, Addressee.HEADER, attempt.headerFor(url)), options, attempts);
    if (response.status() == Addressee.STATUS) {
      for (String mark : response.headers().getOrDefault(Addressee.REFUSED, List.of())) {
        attempt.checkRefusal(mark, request.httpMethod().name(), url);
      }
    }
    return response;
  }

  private static Request inLane(Request request) {
    String lane = Lane.current();
    return lane == null
            || request.headers().keySet().stream().anyMatch(Lane.HEADER::equalsIgnoreCase)
        ? request
        : withHeader(request, Lane.HEADER, lane);
  }

  private static Request withHeader(Request request, String name, @Nullable String value) {
    if (value == null) {
      return request;
    }
    Map<String, Collection<String>> headers = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
    headers.putAll(request.headers());
    headers.put(name, List.of(value));
    return Request.create(
        request.httpMethod(),
        request.url(),
        headers,
        request.body(),
        request.charset(),
        request.requestTemplate());
  }

  private Response send(Request request, Request.Options options, BlockingAttempts attempts)
      throws IOException {
    if (!isOfTheJdk()) {
      return library.execute(request, options);
    }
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
