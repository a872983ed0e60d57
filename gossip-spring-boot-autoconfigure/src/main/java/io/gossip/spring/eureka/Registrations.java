package io.gossip.spring.eureka;

import io.gossip.Leases;
import io.gossip.registry.Lease;
import io.gossip.registry.WriteResult;
import io.gossip.spring.service.OutsideRegistration;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;

/** Turns the requests of outside instances into writes of leases. */
record Registrations(Leases leases) {

  CompletionStage<Reply> register(OutsideRegistration sent, Duration duration) {
    String key = sent.key();
    leases.renew(key);
    boolean isNoNews =
        leases
            .find(key)
            .filter(
                held ->
                    held.duration().equals(duration)
                        && isNoNews(sent, OutsideRegistration.of(held)))
            .isPresent();
    return isNoNews
        ? Reply.REGISTERED.now()
        : leases
            .put(key, sent.fields(), duration)
            .thenApply(result -> reply(result, Reply.REGISTERED));
  }

  /** After a 404 the client registers again. */
  Reply renew(String key, String dirty) {
    Lease held = leases.find(key).orElse(null);
    if (held == null) {
      return Reply.NOT_FOUND;
    }
    leases.renew(key);
    long known = dirty(held.fields());
    return known != 0 && dirty(Map.of(OutsideEntry.DIRTY, dirty)) > known
        ? Reply.NOT_FOUND
        : Reply.OK;
  }

  CompletionStage<Reply> cancel(String key) {
    return leases.remove(key).thenApply(result -> reply(result, Reply.OK));
  }

  CompletionStage<Reply> addMetadata(String key, Map<String, List<String>> added) {
    Lease held = leases.find(key).orElse(null);
    if (held == null) {
      return Reply.NOT_FOUND.now();
    }
    Map<String, String> fields = held.fields();
    added.forEach((name, values) -> RegistrationRules.putMetadata(fields, name, values.get(0)));
    return leases
        .put(key, fields, held.duration())
        .thenApply(
            result ->
                result == WriteResult.UNCONFIRMED
                    ? Reply.refusal(
                        Outcome.UNAVAILABLE,
                        "No other member has confirmed the metadata. Send them again")
                    : reply(result, Reply.OK));
  }

  /** A process at another address has another clock, so its time cannot be compared. */
  private static boolean isNoNews(OutsideRegistration sent, OutsideRegistration held) {
    long dirty = dirty(sent.fields());
    return sent.fields().equals(held.fields())
        || (dirty != 0
            && dirty < dirty(held.fields())
            && sent.addresses().equals(held.addresses()));
  }

  /** Returns when the client has last changed its data, by its own clock; 0 if it does not say. */
  private static long dirty(Map<String, String> fields) {
    return new OutsideRegistration(fields, Map.of()).number(OutsideEntry.DIRTY, Long.MAX_VALUE);
  }

  /** If an unconfirmed write is lost, the next heartbeat or its absence makes up for it. */
  private static Reply reply(WriteResult result, Reply success) {
    return switch (result) {
      case DONE, UNCONFIRMED -> success;
      case UNKNOWN -> Reply.NOT_FOUND;
      case FULL ->
          Reply.refusal(
              Outcome.TOO_LARGE,
              "A cluster takes "
                  + Leases.MOST_LEASES
                  + " registrations, with "
                  + (Leases.MOST_BYTES >> 20)
                  + " MiB together");
      default ->
          Reply.refusal(Outcome.UNAVAILABLE, "This node takes no change now. Ask another member");
    };
  }
}
