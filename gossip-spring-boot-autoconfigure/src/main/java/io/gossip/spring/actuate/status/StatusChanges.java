package io.gossip.spring.actuate.status;

import io.gossip.GossipNode;
import io.gossip.membership.Member;
import io.gossip.membership.OneLine;
import io.gossip.registry.Lease;
import io.gossip.registry.WriteResult;
import io.gossip.spring.lifecycle.LocalService;
import io.gossip.spring.service.OutsideRegistration;
import io.gossip.spring.service.StatusCause;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.util.StringUtils;

/**
 * Sets the status of an instance: a member is asked to, and an outside instance gets a note.
 * Thread-safe.
 */
public final class StatusChanges {
  private static final Logger log = LoggerFactory.getLogger(StatusChanges.class);

  /**
   * The answer for the operator.
   *
   * @param code a status of HTTP
   * @param reason empty after a success
   */
  public record Answer(int code, String reason) {}

  private final GossipNode node;

  public StatusChanges(GossipNode node) {
    this.node = node;
  }

  /**
   * Sets the status of a member.
   *
   * @param through how the operator has reached this node, and who that is
   */
  public CompletionStage<Answer> ofMember(Member member, String status, String through) {
    if (!LocalService.isStatus(status)) {
      return CompletableFuture.completedStage(
          new Answer(
              400, "The status of a member must be UP, OUT_OF_SERVICE, DOWN or CANCEL_OVERRIDE"));
    }
    return write(
        member.id().value(),
        status,
        through,
        origin -> node.statusRequests().ask(member, status, origin));
  }

  /** Does the same for the outside instance whose lease has this key. */
  public CompletionStage<Answer> ofOutside(String key, String status, String through) {
    OutsideRegistration held =
        new OutsideRegistration(
            node.leases().find(key).map(Lease::fields).orElse(Map.of()), Map.of());
    return note(
        key,
        status,
        through,
        cause ->
            status.equals(LocalService.CANCEL_OVERRIDE) ? Map.of() : held.noteOf(status, cause));
  }

  /** Sets the override that an outside instance has brought with its registration. */
  public CompletionStage<Answer> ofRegistration(String key, String status, String through) {
    return note(
        key, status, through, cause -> OutsideRegistration.noteOfRegistration(status, cause));
  }

  private CompletionStage<Answer> note(
      String key,
      String status,
      String through,
      Function<String, Map<String, String>> noteOfCause) {
    return write(
        key,
        status,
        through,
        origin -> node.leases().note(key, noteOfCause.apply(StatusCause.byOperator(origin))));
  }

  private CompletionStage<Answer> write(
      String instance,
      String status,
      String through,
      Function<String, CompletionStage<WriteResult>> change) {
    Optional<String> readOnly = node.leases().whyReadOnly();
    if (readOnly.isPresent()) {
      return CompletableFuture.completedStage(
          new Answer(403, StringUtils.capitalize(readOnly.get())));
    }
    String origin = StatusCause.plain(through + " of " + node.id());
    return change
        .apply(origin)
        .thenApply(result -> {
          log.info(
              "An operator sets {} for {} through {}: {}",
              status,
              OneLine.of(instance),
              origin,
              result);
          return answer(result, OneLine.of(instance));
        });
  }

  private static Answer answer(WriteResult result, String instance) {
    return switch (result) {
      case DONE -> new Answer(200, "");
      case UNKNOWN -> new Answer(404, instance + " is gone");
      case UNCONFIRMED ->
          new Answer(
              503,
              "The status of "
                  + instance
                  + " was not confirmed in time, but may still take effect. Set it again, or at another member");
      case BUSY, FULL -> new Answer(503, "This node takes no change now. Ask another member");
      case REFUSED ->
          new Answer(
              409,
              instance
                  + " has refused the status. Check that both members have the same gossip.registry.authority");
    };
  }
}
