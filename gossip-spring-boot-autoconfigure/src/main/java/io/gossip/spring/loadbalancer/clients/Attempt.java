package io.gossip.spring.loadbalancer.clients;

import io.gossip.spring.addressee.Addressee;
import io.gossip.spring.loadbalancer.calls.Call;
import io.gossip.spring.loadbalancer.calls.ServiceCalls;
import io.gossip.spring.loadbalancer.portcheck.LostCalls;
import io.gossip.spring.loadbalancer.portcheck.Wait;
import java.net.URI;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A call for which the load balancer has chosen an instance.
 *
 * @param addressee {@code null} if the instance does not understand that header
 * @param bodyFailures gets what reading the answer's body throws, which the load balancer misses
 */
public record Attempt(
    ServiceCalls service,
    Call call,
    @Nullable Addressee addressee,
    AttemptRules rules,
    Consumer<Throwable> bodyFailures) {

  /** Returns whether there is a reason to watch the body of the answer. */
  boolean watchesBody() {
    return rules.lost() != null || service.countsErrors();
  }

  /** Watches the instance; returns {@code null} if lost calls are not ended. */
  @Nullable Wait watch() {
    LostCalls lost = rules.lost();
    return lost == null ? null : lost.watch(service.name(), call.callee());
  }

  /** Returns whether a URL has the instance's address. A route may change it after the choice. */
  boolean goesTo(@Nullable URI url) {
    return url != null
        && url.getPort() == call.callee().port()
        && call.callee().host().equals(url.getHost());
  }

  /** Returns the header {@link Addressee#HEADER} for a request; {@code null} if it gets none. */
  @Nullable String headerFor(@Nullable URI url) {
    return addressee != null && goesTo(url) ? addressee.text() : null;
  }

  /**
   * Ends the call if its answer shows that the instance's address belongs to another application.
   * That proves that the request was not carried out.
   *
   * @param mark the header {@link Addressee#REFUSED} of an answer with the status 421
   */
  void checkRefusal(@Nullable String mark, String method, URI url) {
    if (addressee != null && addressee.mark(method, url.getRawPath()).equals(mark)) {
      service.endMisdirected(call);
    }
  }

  /** Ends the call because the source of its body has failed, which is not the instance's fault. */
  void uploadFailed() {
    call.setWaitsForCaller(true);
    abandon();
  }

  /** Ends the call because its caller no longer waits, unless it has ended. */
  void abandon() {
    if (call.end() == null) {
      service.end(call, Call.End.CANCELLED, "");
    }
  }
}
