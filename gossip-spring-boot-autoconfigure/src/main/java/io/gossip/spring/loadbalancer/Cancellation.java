package io.gossip.spring.loadbalancer;

import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import org.springframework.cloud.client.loadbalancer.Request;
import org.springframework.cloud.client.loadbalancer.RequestDataContext;

/**
 * What happens if a call is cancelled. It is an attribute of the request, because only the HTTP
 * client learns of the cancellation, and only the load balancer knows the instance.
 */
final class Cancellation {

  static final String ATTRIBUTE = Cancellation.class.getName();

  private final AtomicReference<@Nullable Runnable> action = new AtomicReference<>();

  /** Sets the action for this request, if its client reports cancellations. */
  static void whenCancelled(Request<?> request, Runnable action) {
    if (request.getContext() instanceof RequestDataContext context
        && context.getClientRequest() != null
        && context.getClientRequest().getAttributes().get(ATTRIBUTE)
            instanceof Cancellation cancellation) {
      cancellation.action.set(action);
    }
  }

  void callEnded() {
    action.set(null);
  }

  void callCancelled() {
    Runnable due = action.getAndSet(null);
    if (due != null) {
      due.run();
    }
  }
}
