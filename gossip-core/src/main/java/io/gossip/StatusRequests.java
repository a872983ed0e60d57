package io.gossip;

import io.gossip.addon.registry.StatusExchange;
import io.gossip.membership.Member;
import io.gossip.registry.WriteResult;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.function.BiConsumer;

/**
 * Lets an operator at one member set the status of another. The applications decide what a status
 * means. Thread-safe.
 */
public final class StatusRequests {
  private final StatusExchange exchange;

  StatusRequests(StatusExchange exchange) {
    this.exchange = exchange;
  }

  /**
   * Asks a member, for up to three seconds.
   *
   * @param origin who asks, in at most 200 characters
   * @throws IllegalStateException with the text of {@link Leases#whyReadOnly}
   */
  public CompletionStage<WriteResult> ask(Member member, String status, String origin) {
    return exchange.ask(member, status, origin);
  }

  /**
   * Gives a listener the status and the origin of each request for one of these statuses. Others
   * are refused.
   */
  public Subscription subscribe(Set<String> statuses, BiConsumer<String, String> listener) {
    return exchange.subscribe(statuses, listener)::run;
  }
}
