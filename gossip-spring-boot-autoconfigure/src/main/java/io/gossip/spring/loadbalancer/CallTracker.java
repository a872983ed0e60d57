package io.gossip.spring.loadbalancer;

import io.gossip.spring.addressee.Addressee;
import io.gossip.spring.loadbalancer.calls.Call;
import io.gossip.spring.loadbalancer.calls.Callee;
import io.gossip.spring.loadbalancer.calls.ServiceCalls;
import io.gossip.spring.loadbalancer.calls.Standing;
import io.gossip.spring.loadbalancer.clients.Attempt;
import io.gossip.spring.loadbalancer.clients.AttemptRules;
import io.gossip.spring.loadbalancer.clients.Attempts;
import io.gossip.spring.loadbalancer.clients.Requests;
import io.gossip.spring.loadbalancer.clients.RoutedCall;
import io.gossip.spring.service.GossipInstance;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.loadbalancer.CompletionContext;
import org.springframework.cloud.client.loadbalancer.LoadBalancerLifecycle;
import org.springframework.cloud.client.loadbalancer.Request;
import org.springframework.cloud.client.loadbalancer.RequestData;
import org.springframework.cloud.client.loadbalancer.Response;

/** Records the start and the end of each load-balanced call to one service. */
final class CallTracker implements LoadBalancerLifecycle<Object, Object, ServiceInstance> {

  /** Attribute in which Spring Cloud Gateway keeps the instance's answer, once it has begun. */
  static final String ANSWER =
      "org.springframework.cloud.gateway.support.ServerWebExchangeUtils.gatewayClientResponse";

  private final String service;
  private final Addressee.Cluster cluster;
  private final ServiceCalls calls;
  private final InstanceChoice instances;
  private final AttemptRules rules;
  private final Predicate<Callee> isClosed;

  /**
   * Creates the tracker.
   *
   * @param isClosed tries whether an instance accepts no connection
   */
  CallTracker(
      String service,
      Addressee.Cluster cluster,
      InstanceChoice choice,
      AttemptRules rules,
      Predicate<Callee> isClosed) {
    this.service = service;
    this.cluster = cluster;
    this.calls = choice.calls();
    this.instances = choice;
    this.rules = rules;
    this.isClosed = isClosed;
  }

  @Override
  @SuppressWarnings("rawtypes") // as inherited
  public boolean supports(Class requestContextClass, Class responseClass, Class serverTypeClass) {
    return ServiceInstance.class.isAssignableFrom(serverTypeClass);
  }

  @Override
  public void onStart(Request<Object> request) {}

  @Override
  public void onStartRequest(Request<Object> request, Response<ServiceInstance> choice) {
    ServiceInstance instance = choice == null ? null : choice.getServer();
    if (instance == null || instance.getHost() == null) {
      return;
    }
    Callee callee = instances.identities().callee(instance);
    Call call = calls.begin(callee, request, isOfSession(request, instance));
    Attempt attempt =
        new Attempt(
            calls, call, addresseeOf(instance, callee), rules, thrown -> bodyFailed(call, thrown));
    Map<String, Object> attributes = Requests.attributes(request);
    Attempts attempts = Attempts.of(attributes);
    if (attempts != null) {
      attempts.began(attempt);
    } else if (RoutedCall.isRouted(attributes)) {
      new RoutedCall(service, attempt, request, this).addTo(attributes);
    }
  }

  @Override
  public void onComplete(CompletionContext<Object, ServiceInstance, Object> completion) {
    Request<Object> request = completion.getLoadBalancerRequest();
    Map<String, Object> attributes = Requests.attributes(request);
    Attempts attempts = Attempts.of(attributes);
    if (attempts != null) {
      attempts.stopWatching();
    }
    Call call = calls.find(request);
    if (call == null || (attempts != null && attempts.isWebSocket())) {
      return;
    }
    if (completion.status() == CompletionContext.Status.SUCCESS) {
      int status = AnswerStatus.of(completion.getClientResponse());
      Call.End end = AnswerStatus.end(status);
      calls.end(call, end, end == Call.End.ANSWERED ? "" : AnswerStatus.describe(status));
    } else if (attributes.get(ANSWER) != null) { // the gateway has only failed to pass it on
      calls.end(call, Call.End.ANSWERED, "");
    } else {
      Throwable thrown = completion.getThrowable();
      RequestData data = Requests.data(request);
      boolean mayHaveArrived =
          data != null
              && CallFailure.mayBeSecondTry(thrown, data.getHttpMethod())
              && calls.wasOvertaken(call);
      calls.end(
          call,
          mayHaveArrived ? Call.End.BROKEN : end(thrown, call.callee()),
          CallFailure.describe(thrown));
    }
  }

  /** The name is the one that the member announces, whichever alias the caller has used. */
  private @Nullable Addressee addresseeOf(ServiceInstance instance, Callee callee) {
    GossipInstance offered = instances.identities().memberOf(instance);
    return offered != null && Addressee.Server.WEB.isAt(offered.member())
        ? cluster.of(offered.service().serviceId(), callee.host(), callee.port())
        : null;
  }

  private void bodyFailed(Call call, Throwable thrown) {
    if (CallFailure.of(thrown) == CallFailure.BROKEN && !Thread.currentThread().isInterrupted()) {
      calls.breakBody(call, "the answer broke off (" + CallFailure.describe(thrown) + ")");
    }
  }

  /**
   * A connection may also fail after a redirect, or in an interceptor that asks for a token. So the
   * failure must name the instance, or its port must be closed.
   */
  private Call.End end(@Nullable Throwable thrown, Callee instance) {
    return switch (CallFailure.of(thrown)) {
      case CANCELLED -> Call.End.CANCELLED;
      case BROKEN -> Call.End.BROKEN;
      case OTHER -> Call.End.FAILED;
      case UNREACHABLE ->
          CallFailure.names(thrown, instance.host(), instance.port())
                  || calls.standings().get(instance.identity()) == Standing.CLOSED
                  || isClosed.test(instance)
              ? Call.End.REFUSED
              : Call.End.BROKEN;
    };
  }

  /** Returns whether the call has a key, or a cookie that names the instance. */
  private boolean isOfSession(Request<?> request, ServiceInstance instance) {
    if (instances.key(request) != null) {
      return true;
    }
    Map<String, List<String>> cookies = RequestCookies.of(request);
    if (cookies.isEmpty()) {
      return false;
    }
    String id = instances.instanceId(instance);
    return id != null && cookies.values().stream().anyMatch(values -> values.contains(id));
  }
}
