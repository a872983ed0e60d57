package io.gossip.spring.loadbalancer.clients;

import io.gossip.spring.addressee.Addressee;
import io.gossip.spring.diagnostics.InstanceLostException;
import io.gossip.spring.support.beans.Declarations;
import java.io.InputStream;
import java.util.Objects;
import org.aopalliance.intercept.MethodInterceptor;
import org.jspecify.annotations.Nullable;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.loadbalancer.CompletionContext;
import org.springframework.cloud.client.loadbalancer.DefaultResponse;
import org.springframework.cloud.client.loadbalancer.EmptyResponse;
import org.springframework.cloud.client.loadbalancer.LoadBalancerClient;
import org.springframework.cloud.client.loadbalancer.LoadBalancerUriTools;
import org.springframework.cloud.gateway.server.mvc.common.MvcUtils;
import org.springframework.cloud.gateway.server.mvc.handler.ProxyExchange;
import org.springframework.http.HttpStatus;
import org.springframework.http.client.ClientHttpResponse;
import org.springframework.web.server.ResponseStatusException;
import org.springframework.web.servlet.function.ServerRequest;
import org.springframework.web.servlet.function.ServerResponse;

/** Repeats and ends the calls of Spring Cloud Gateway for Web MVC, where it sends them. */
public final class MvcGatewayCalls extends SpringCloudProxies {

  /** Creates the post-processor. */
  public MvcGatewayCalls(Declarations declarations) {
    super(declarations);
  }

  @Override
  protected boolean isCandidate(Class<?> type) {
    return ProxyExchange.class.isAssignableFrom(type);
  }

  @Override
  MethodInterceptor around(Object bean) {
    return call ->
        call.getMethod().getName().equals("exchange")
                && call.getArguments()[0] instanceof ProxyExchange.Request request
                && request.getServerRequest().attributes().remove(RoutedCall.ATTRIBUTE)
                    instanceof RoutedCall routed
                && routed.attempt().goesTo(request.getUri())
            ? exchange((ProxyExchange) bean, request, routed)
            : call.proceed();
  }

  private static ServerResponse exchange(
      ProxyExchange exchange, ProxyExchange.Request routedRequest, RoutedCall routed) {
    try (BlockingAttempts attempts = BlockingAttempts.open()) {
      attempts.began(routed.attempt());
      RepeatableRequest request = new RepeatableRequest(routedRequest, attempts);
      String method = request.getMethod().name();
      while (true) {
        try {
          ServerResponse response = exchange.exchange(request);
          if (isRefusal(response, request, attempts)
              && !request.wasRead()
              && attempts.retries(method, Sent.NEVER)
              && chooseAgain(request, routed)) {
            discardAnswer(request.getServerRequest());
            continue;
          }
          watchBody(request.getServerRequest(), attempts.last());
          return response;
        } catch (RuntimeException e) {

          routed
              .tracker()
              .onComplete(
                  new CompletionContext<>(
                      CompletionContext.Status.FAILED, e, routed.request(), new EmptyResponse()));
          if (!attempts.retries(method, request.sent()) || !chooseAgain(request, routed)) {
            throw e.getCause() instanceof InstanceLostException lost
                ? new ResponseStatusException(HttpStatus.BAD_GATEWAY, lost.getMessage(), lost)
                : e;
          }
        }
      }
    }
  }

  private static boolean isRefusal(
      ServerResponse response, RepeatableRequest request, Attempts attempts) {
    if (response.statusCode().value() == Addressee.STATUS) {
      String mark = response.headers().getFirst(Addressee.REFUSED);
      Objects.requireNonNull(attempts.last())
          .checkRefusal(mark, request.getMethod().name(), request.getUri());
    }
    return attempts.wasMisdirected();
  }

  private static void discardAnswer(ServerRequest request) {
    if (MvcUtils.getGatewayAttributes(request).remove(MvcUtils.CLIENT_RESPONSE_ATTR)
        instanceof ClientHttpResponse answer) {
      answer.close();
    }
  }

  private static boolean chooseAgain(RepeatableRequest request, RoutedCall routed) {
    ServiceInstance next =
        MvcUtils.getApplicationContext(request.getServerRequest())
            .getBean(LoadBalancerClient.class)
            .choose(routed.service(), routed.request());
    if (next == null) {
      return false;
    }
    request.sendTo(LoadBalancerUriTools.reconstructURI(next, request.getUri()));
    routed.tracker().onStartRequest(routed.request(), new DefaultResponse(next));
    return true;
  }

  private static void watchBody(ServerRequest request, @Nullable Attempt attempt) {
    InputStream body = MvcUtils.getAttribute(request, MvcUtils.CLIENT_RESPONSE_INPUT_STREAM_ATTR);
    if (attempt != null && attempt.watchesBody() && body != null) {
      MvcUtils.putAttribute(
          request, MvcUtils.CLIENT_RESPONSE_INPUT_STREAM_ATTR, WatchedStream.of(body, attempt));
    }
  }
}
