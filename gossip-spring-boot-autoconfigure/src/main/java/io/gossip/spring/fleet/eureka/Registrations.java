package io.gossip.spring.fleet.eureka;

import io.gossip.Leases;
import io.gossip.registry.Lease;
import io.gossip.registry.WriteResult;
import io.gossip.spring.service.OutsideRegistration;
import io.gossip.spring.service.SharedAddresses;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;

/** Turns the requests of outside instances into writes of leases. */
final class Registrations {
  /** A lease as it is, or will be. A cancelled one has no fields. */
  private record Value(Map<String, String> fields, Duration duration) {
    static final Value NONE = new Value(Map.of(), Duration.ZERO);
  }

  private final Leases leases;

  /**
   * The last write of each key that the node may not show yet. The next request must build on it.
   */
  private final Map<String, Value> underWay = new ConcurrentHashMap<>();

  Registrations(Leases leases) {
    this.leases = leases;
  }

  CompletionStage<Reply> register(OutsideRegistration sent, Duration duration) {
    Value held = latest(sent.key());
    leases.renew(sent.key());
    return held.duration.equals(duration)
            && isNoNews(sent, new OutsideRegistration(held.fields, Map.of()))
        ? Reply.REGISTERED.now()
        : write(sent.key(), new Value(sent.fields(), duration))
            .thenApply(result -> reply(result, Reply.REGISTERED));
  }

  /** After a 404 the client registers again. */
  Reply renew(String key, String dirty, String status) {
    Lease held = leases.find(key).orElse(null);
    if (held == null) {
      return Reply.NOT_FOUND;
    }
    leases.renew(key);
    long known = dirty(held.fields());
    long sent = dirty(Map.of(OutsideRegistration.DIRTY, dirty));
    // Two registrations of a starting client can have the same time, and overtake each other.
    boolean hasMissedStart =
        sent == known && status.equals("UP") && "STARTING".equals(held.fields().get("status"));
    return known != 0 && (sent > known || hasMissedStart) ? Reply.NOT_FOUND : Reply.OK;
  }

  /** Tells all members that an instance runs, although another service has its address. */
  void markAsSharing(String key) {
    Value held = latest(key);
    Map<String, String> fields = new TreeMap<>(held.fields);
    if (fields.replace(SharedAddresses.MARK, "0", "1")) {
      write(key, new Value(fields, held.duration));
    }
  }

  CompletionStage<Reply> cancel(String key) {
    return write(key, Value.NONE).thenApply(result -> reply(result, Reply.OK));
  }

  CompletionStage<Reply> addMetadata(String key, Map<String, List<String>> added) {
    Value held = latest(key);
    if (held.fields.isEmpty()) {
      return Reply.NOT_FOUND.now();
    }
    Map<String, String> fields = new TreeMap<>(held.fields);
    added.forEach((name, values) -> RegistrationRules.putMetadata(fields, name, values.get(0)));
    return write(key, new Value(fields, held.duration))
        .thenApply(result ->
            result == WriteResult.UNCONFIRMED
                ? Reply.refusal(
                    Outcome.UNAVAILABLE,
                    "No other member has confirmed the metadata. Send them again")
                : reply(result, Reply.OK));
  }

  private Value latest(String key) {
    Value written = underWay.get(key);
    return written != null
        ? written
        : leases
            .find(key)
            .map(held -> new Value(held.fields(), held.duration()))
            .orElse(Value.NONE);
  }

  private CompletionStage<WriteResult> write(String key, Value value) {
    RegistrationRules.checkSize(value.fields);
    CompletionStage<WriteResult> result =
        value.fields.isEmpty() ? leases.remove(key) : leases.put(key, value.fields, value.duration);
    underWay.put(key, value);
    return result.whenComplete((any, failure) -> underWay.remove(key, value));
  }

  /** A process on another host has another clock, so its time cannot be compared. */
  private static boolean isNoNews(OutsideRegistration sent, OutsideRegistration held) {
    long dirty = dirty(sent.fields());
    Map<String, String> unmarked = new TreeMap<>(held.fields());
    unmarked.put(SharedAddresses.MARK, "0");
    return sent.fields().equals(unmarked)
        || (dirty != 0
            && dirty < dirty(held.fields())
            && sent.hosts().toList().equals(held.hosts().toList()));
  }

  /** Returns when the client has last changed its data, by its own clock; 0 if it does not say. */
  private static long dirty(Map<String, String> fields) {
    return new OutsideRegistration(fields, Map.of())
        .number(OutsideRegistration.DIRTY, Long.MAX_VALUE);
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
