package io.gossip.spring.loadbalancer;

import io.gossip.GossipNode;
import io.gossip.membership.Identity;
import io.gossip.spring.discovery.GossipServiceInstance;
import io.gossip.spring.discovery.ServiceInstances;
import io.gossip.spring.external.ClosedAddresses;
import io.gossip.spring.external.WebAddress;
import io.gossip.spring.quarantine.Quarantine;
import io.gossip.spring.quarantine.ResponseTimes;
import org.jspecify.annotations.Nullable;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.loadbalancer.CompletionContext;
import org.springframework.cloud.client.loadbalancer.LoadBalancerLifecycle;
import org.springframework.cloud.client.loadbalancer.Request;
import org.springframework.cloud.client.loadbalancer.RequestDataContext;
import org.springframework.cloud.client.loadbalancer.Response;

/**
 * Uses the results of the load balancer's calls. If an instance could not be reached, or has left
 * calls waiting for much longer than usual, it goes into quarantine, and its member is probed at
 * once for the whole cluster. Any answer shows that the instance works, whatever its HTTP status.
 */
public final class CallFeedback implements LoadBalancerLifecycle<Object, Object, ServiceInstance> {

  /** Attribute in which Spring Cloud Gateway keeps the instance's answer, once it has begun. */
  static final String ANSWER =
      "org.springframework.cloud.gateway.support.ServerWebExchangeUtils.gatewayClientResponse";

  private final GossipNode node;
  private final Quarantine quarantine;
  private final @Nullable ResponseTimes times;
  private final @Nullable ClosedAddresses closed;

  /**
   * Creates the feedback for this node and this quarantine.
   *
   * @param times the usual response times; {@code null} to ignore calls that still wait
   * @param closed receives the addresses of instances of other registries that were not reached;
   *     {@code null} to ignore these instances
   */
  public CallFeedback(
      GossipNode node,
      Quarantine quarantine,
      @Nullable ResponseTimes times,
      @Nullable ClosedAddresses closed) {
    this.node = node;
    this.quarantine = quarantine;
    this.times = times;
    this.closed = closed;
  }

  @Override
  @SuppressWarnings("rawtypes") // as inherited
  public boolean supports(Class requestContextClass, Class responseClass, Class serverTypeClass) {
    return ServiceInstance.class.isAssignableFrom(serverTypeClass);
  }

  @Override
  public void onStart(Request<Object> request) {}

  @Override
  public void onStartRequest(Request<Object> request, Response<ServiceInstance> response) {
    ServiceInstance instance = instance(response);
    if (instance == null) {
      return;
    }
    Identity identity = ServiceInstances.identity(instance);
    quarantine.callStarted(identity);
    if (times != null) {
      for (Identity overdue : times.recordCall(identity, response)) {

        quarantine.callFailed(
            overdue, "no answer within " + times.limit(overdue).toMillis() + " ms");
        probe(overdue);
      }
    }
  }

  @Override
  public void onComplete(CompletionContext<Object, ServiceInstance, Object> completion) {
    ServiceInstance instance = instance(completion.getLoadBalancerResponse());
    if (instance == null) {
      return;
    }
    Identity identity = ServiceInstances.identity(instance);
    if (completion.status() == CompletionContext.Status.SUCCESS
        || wasAnswered(completion.getLoadBalancerRequest())) {
      quarantine.callSucceeded(identity);
      if (times != null) {
        times.recordAnswer(identity);
      }
    } else if (completion.status() == CompletionContext.Status.FAILED) {
      switch (CallFailure.of(completion.getThrowable())) {
        case UNREACHABLE ->
            unreachable(instance, identity, CallFailure.describe(completion.getThrowable()));
        case BROKEN -> probe(identity);
        case NONE -> cancelled(completion.getLoadBalancerResponse());
      }
    }
  }

  private void unreachable(ServiceInstance instance, Identity identity, String error) {
    if (instance instanceof GossipServiceInstance) {
      quarantine.callFailed(identity, error);
      node.reportFailure(identity.id());
    } else if (closed != null) {
      closed.failed(WebAddress.of(instance));
    }
  }

  /**
   * Checks an instance now: the cluster probes a member, and a connection is opened to an instance
   * of another registry.
   */
  private void probe(Identity identity) {
    WebAddress address = WebAddress.of(identity);
    if (address == null) {
      node.reportFailure(identity.id());
    } else if (closed != null) {
      closed.probe(address);
    }
  }

  /** Ends a call to this instance whose result says nothing about the instance. */
  public void cancelled(@Nullable Response<ServiceInstance> response) {
    ServiceInstance instance = instance(response);
    if (response != null && instance != null && times != null) {
      times.recordCancellation(ServiceInstances.identity(instance), response);
    }
  }

  /** Returns whether a gateway had received the instance's answer and only failed to pass it on. */
  static boolean wasAnswered(@Nullable Request<?> request) {
    return request != null
        && request.getContext() instanceof RequestDataContext context
        && context.getClientRequest() != null
        && context.getClientRequest().getAttributes().containsKey(ANSWER);
  }

  private @Nullable ServiceInstance instance(@Nullable Response<ServiceInstance> response) {
    ServiceInstance instance = response == null ? null : response.getServer();
    return instance instanceof GossipServiceInstance || closed != null ? instance : null;
  }
}
