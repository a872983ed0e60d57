package io.gossip.spring.loadbalancer;

import io.gossip.GossipNode;
import io.gossip.membership.Identity;
import io.gossip.spring.calls.Call;
import io.gossip.spring.discovery.GossipServiceInstance;
import io.gossip.spring.discovery.ServiceInstances;
import io.gossip.spring.external.ClosedAddresses;
import io.gossip.spring.external.WebAddress;
import io.gossip.spring.quarantine.Quarantine;
import io.gossip.spring.quarantine.ResponseTimes;
import org.jspecify.annotations.Nullable;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.loadbalancer.Request;
import org.springframework.cloud.client.loadbalancer.RequestDataContext;

/**
 * Uses the results of the load balancer's calls. If an instance could not be reached, or has left
 * calls waiting for much longer than usual, it goes into quarantine, and its member is probed at
 * once for the whole cluster. Any answer shows that the instance works, whatever its HTTP status.
 */
public final class CallFeedback {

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

  void started(ServiceInstance instance, Call call) {
    if (isIgnored(instance)) {
      return;
    }
    Identity identity = ServiceInstances.identity(instance);
    quarantine.callStarted(identity);
    if (times != null) {
      for (Identity overdue : times.recordCall(identity, call)) {
        quarantine.callFailed(
            overdue, "no answer within " + times.silence(overdue).toMillis() + " ms");
        probe(overdue);
      }
    }
  }

  void answered(ServiceInstance instance, @Nullable Call call) {
    Identity identity = ServiceInstances.identity(instance);
    quarantine.callSucceeded(identity);
    if (times != null && call != null) {
      times.recordAnswer(identity, call.since());
    } else if (times != null) {
      times.recordAnswer(identity);
    }
  }

  void failed(ServiceInstance instance, @Nullable Call call, @Nullable Throwable thrown) {
    if (isIgnored(instance)) {
      return;
    }
    Identity identity = ServiceInstances.identity(instance);
    switch (CallFailure.of(thrown)) {
      case UNREACHABLE -> unreachable(instance, identity, CallFailure.describe(thrown));
      case BROKEN -> probe(identity);
      case NONE -> cancelled(instance, call);
    }
  }

  @Nullable Double phi(Identity instance) {
    return times == null ? null : times.phi(instance);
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
  void cancelled(ServiceInstance instance, @Nullable Call call) {
    if (call != null && times != null) {
      times.recordCancellation(ServiceInstances.identity(instance), call);
    }
  }

  /** Returns whether a gateway had received the instance's answer and only failed to pass it on. */
  static boolean wasAnswered(@Nullable Request<?> request) {
    return request != null
        && request.getContext() instanceof RequestDataContext context
        && context.getClientRequest() != null
        && context.getClientRequest().getAttributes().containsKey(ANSWER);
  }

  private boolean isIgnored(ServiceInstance instance) {
    return closed == null && !(instance instanceof GossipServiceInstance);
  }
}
