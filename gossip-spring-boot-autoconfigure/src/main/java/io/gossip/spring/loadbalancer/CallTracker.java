package io.gossip.spring.loadbalancer;

import io.gossip.membership.Identity;
import io.gossip.spring.calls.Call;
import io.gossip.spring.calls.CallTable;
import io.gossip.spring.calls.CalledInstance;
import io.gossip.spring.calls.CalledInstances;
import io.gossip.spring.discovery.GossipServiceInstance;
import io.gossip.spring.discovery.ServiceInstances;
import io.gossip.spring.service.GossipInstance;
import io.gossip.spring.service.GossipServices;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.loadbalancer.CompletionContext;
import org.springframework.cloud.client.loadbalancer.LoadBalancerLifecycle;
import org.springframework.cloud.client.loadbalancer.Request;
import org.springframework.cloud.client.loadbalancer.Response;

/** Passes the start and the end of each load-balanced call to the table and to the feedback. */
public final class CallTracker
    implements LoadBalancerLifecycle<Object, Object, ServiceInstance>, CalledInstances {

  private final CallTable table;
  private final GossipServices services;
  private final @Nullable CallFeedback feedback;

  /**
   * Creates the tracker.
   *
   * @param feedback {@code null} if calls put no instance into quarantine
   */
  public CallTracker(CallTable table, GossipServices services, @Nullable CallFeedback feedback) {
    this.table = table;
    this.services = services;
    this.feedback = feedback;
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
    ServiceInstance instance = instance(choice);
    if (instance == null) {
      return;
    }
    Call call =
        table.begin(service(instance), ServiceInstances.identity(instance), request, choice);
    Cancellation.whenCancelled(request, () -> cancelled(request, choice));
    if (feedback != null) {
      feedback.started(instance, call);
    }
  }

  @Override
  public void onComplete(CompletionContext<Object, ServiceInstance, Object> completion) {
    Response<ServiceInstance> choice = completion.getLoadBalancerResponse();
    ServiceInstance instance = instance(choice);
    if (choice == null || instance == null) {
      return;
    }
    Request<Object> request = completion.getLoadBalancerRequest();
    if (completion.status() == CompletionContext.Status.SUCCESS
        || CallFeedback.wasAnswered(request)) {
      Call call =
          table.end(
              request,
              choice,
              ErrorAnswers.isError(completion.getClientResponse())
                  ? Call.End.FAILED
                  : Call.End.ANSWERED);
      if (feedback != null) {
        feedback.answered(instance, call);
      }
    } else {
      Throwable thrown = completion.getThrowable();
      Call call =
          table.end(
              request,
              choice,
              CallFailure.isCancellation(thrown) ? Call.End.CANCELLED : Call.End.FAILED);
      if (feedback != null) {
        feedback.failed(instance, call, thrown);
      }
    }
  }

  /** Ends the call with this choice because nobody waits for it, unless it has ended already. */
  public void cancelled(@Nullable Response<ServiceInstance> choice) {
    cancelled(null, choice);
  }

  private void cancelled(@Nullable Request<?> request, @Nullable Response<ServiceInstance> choice) {
    ServiceInstance instance = instance(choice);
    if (choice == null || instance == null) {
      return;
    }
    Call call = table.end(request, choice, Call.End.CANCELLED);
    if (feedback != null) {
      feedback.cancelled(instance, call);
    }
  }

  @Override
  public List<CalledInstance> current() {
    return table.describe(instance -> feedback == null ? null : feedback.phi(instance));
  }

  /** Returns the chosen instance. The gateway for Web MVC hides it in a wrapper without an id. */
  private @Nullable ServiceInstance instance(@Nullable Response<ServiceInstance> choice) {
    ServiceInstance instance = choice == null ? null : choice.getServer();
    return instance == null ? null : unwrap(instance);
  }

  /** Returns the identity under which calls to this instance are recorded. */
  Identity identity(ServiceInstance instance) {
    return ServiceInstances.identity(unwrap(instance));
  }

  private ServiceInstance unwrap(ServiceInstance instance) {
    GossipServiceInstance ours = GossipServiceInstance.of(instance);
    if (ours != null) {
      return ours;
    }
    for (GossipInstance member : services.peek().instances(service(instance))) {
      if (member.service().port() == instance.getPort()
          && (member.service().uriHost().equals(instance.getHost())
              || instance.getHost().equals(member.service().registeredHost()))) {
        return new GossipServiceInstance(member);
      }
    }
    return instance;
  }

  private static String service(ServiceInstance instance) {
    return Objects.requireNonNullElse(instance.getServiceId(), "");
  }
}
