package io.gossip.spring.loadbalancer;

import io.gossip.spring.addressee.Addressee;
import io.gossip.spring.discovery.WebAddress;
import io.gossip.spring.loadbalancer.calls.Call;
import io.gossip.spring.loadbalancer.calls.CallLabel;
import io.gossip.spring.loadbalancer.calls.Callee;
import io.gossip.spring.loadbalancer.calls.FailedCall;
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
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.loadbalancer.CompletionContext;
import org.springframework.cloud.client.loadbalancer.LoadBalancerLifecycle;
import org.springframework.cloud.client.loadbalancer.Request;
import org.springframework.cloud.client.loadbalancer.RequestData;
import org.springframework.cloud.client.loadbalancer.Response;
import org.springframework.http.HttpMethod;

/** Records the start and the end of each load-balanced call to one service. */
final class CallTracker implements LoadBalancerLifecycle<Object, Object, ServiceInstance> {

  /**
   * The members before the gateway for Web MVC chose one. It reports only the address of its
   * choice, and a member that is gone by then still needs its addressee.
   */
  private record BeforeChoice(Map<WebAddress, GossipInstance> members) {}

  /** Attribute in which Spring Cloud Gateway keeps the instance's answer, once it has begun. */
  static final String ANSWER =
      "org.springframework.cloud.gateway.support.ServerWebExchangeUtils.gatewayClientResponse";

  private static final String BEFORE_CHOICE = BeforeChoice.class.getName();

  private final String service;
  private final Addressee.Cluster cluster;
  private final ServiceCalls calls;
  private final InstanceChoice instances;
  private final AttemptRules rules;
  private final Predicate<Callee> isClosed;
  private final BiConsumer<Map<String, Object>, FailedCall> spans;

  /**
   * Creates the tracker.
   *
   * @param isClosed tries whether an instance accepts no connection
   * @param spans gets each failed call, with the attributes of its request
   */
  CallTracker(
      String service,
      Addressee.Cluster cluster,
      InstanceChoice choice,
      AttemptRules rules,
      Predicate<Callee> isClosed,
      BiConsumer<Map<String, Object>, FailedCall> spans) {
    this.spans = spans;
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
  public void onStart(Request<Object> request) {
    Map<String, Object> attributes = Requests.attributes(request);
    if (RoutedCall.isInGateway(attributes)) {
      attributes.put(BEFORE_CHOICE, new BeforeChoice(instances.identities().members()));
    }
  }

  @Override
  public void onStartRequest(Request<Object> request, Response<ServiceInstance> choice) {
    ServiceInstance instance = choice == null ? null : choice.getServer();
    if (instance == null || instance.getHost() == null) {
      return;
    }
    Map<String, Object> attributes = Requests.attributes(request);
    GossipInstance member = instances.identities().memberOf(instance);
    if (member == null && attributes.get(BEFORE_CHOICE) instanceof BeforeChoice before) {
      member = before.members.get(WebAddress.of(instance));
    }
    Callee callee = instances.identities().callee(instance, member);
    Call call =
        calls.begin(
            callee, request, isOfSession(request, instance), label(request, instance, member));
    Attempt attempt =
        new Attempt(
            calls, call, addresseeOf(member, callee), rules, thrown -> bodyFailed(call, thrown));
    Attempts attempts = Attempts.of(attributes);
    if (attempts != null) {
      attempts.began(attempt);
    } else if (RoutedCall.isInGateway(attributes)) {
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
    if (completion.status() == CompletionContext.Status.DISCARD) {
      calls.foundNoInstance(label(request, null, null));
      return;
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
      endWithoutAnswer(call, completion.getThrowable(), Requests.data(request));
    }
    FailedCall failure = call.failure();
    if (failure != null) {
      spans.accept(attributes, failure);
    }
  }

  private void endWithoutAnswer(Call call, @Nullable Throwable thrown, @Nullable RequestData data) {
    boolean mayBeSecondTry =
        data != null && CallFailure.mayBeSecondTry(thrown, data.getHttpMethod());
    boolean wasSecondTry = mayBeSecondTry && calls.wasOvertaken(call);
    Call.End end = wasSecondTry ? Call.End.BROKEN : end(thrown, call.callee());
    if (wasSecondTry || CallFailure.isDropped(thrown)) {
      call.setFate(Call.Fate.DROPPED);
    } else if (instances.identities().isLeaving(call.callee().identity())) {
      call.setFate(Call.Fate.PERHAPS_REDIRECTED);
    } else if (mayBeSecondTry) {
      call.setFate(Call.Fate.PERHAPS_DROPPED);
    }
    calls.end(call, end, CallFailure.describe(thrown));
  }

  private CallLabel label(
      @Nullable Request<?> request,
      @Nullable ServiceInstance instance,
      @Nullable GossipInstance member) {
    RequestData data = Requests.data(request);
    HttpMethod method = data == null ? null : data.getHttpMethod();
    String id = instance == null ? null : instance.getInstanceId();
    return new CallLabel(
        method == null ? null : method.name(),
        data == null ? null : data.getUrl(),
        member == null ? id : member.service().instanceId(),
        instance == null ? null : InstanceIdentities.versionOf(instance, member),
        member == null ? null : member.lane());
  }

  /** The name is the one that the member announces, whichever alias the caller has used. */
  private @Nullable Addressee addresseeOf(@Nullable GossipInstance offered, Callee callee) {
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
