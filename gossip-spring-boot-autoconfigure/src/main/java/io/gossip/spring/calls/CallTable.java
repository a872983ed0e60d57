package io.gossip.spring.calls;

import io.gossip.membership.Identity;
import java.time.Duration;
import java.util.Collection;
import java.util.Comparator;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The calls of this application by instance: those under way, and how long the others took.
 * Thread-safe.
 *
 * <p>A call is found by the identity of its request or of its choice of an instance. Both are
 * needed: blocking clients report the end with a copy of the choice, and a cancellation comes
 * without the request.
 */
public final class CallTable {

  /** Maximum number of instances. Beyond it, the one that was unused for longest is dropped. */
  static final int MAX_INSTANCES = 4096;

  /** Maximum number of calls under way. Beyond it, the oldest is forgotten. */
  static final int MAX_CALLS = 16_384;

  /** Time after which a call is forgotten, because clients do not report every end. */
  static final Duration LONGEST_CALL = Duration.ofMinutes(2);

  /** Time after which an instance is dropped that was neither called nor compared. */
  static final Duration LONGEST_UNUSED = Duration.ofMinutes(10);

  private record Keys(Object request, Object choice) {}

  private final LongSupplier nanoTime;
  private final Map<Identity, InstanceCalls> instances = new LinkedHashMap<>(16, 0.75f, true);
  private final Map<Call, Keys> underWay = new LinkedHashMap<>();
  private final IdentityHashMap<Object, Call> byKey = new IdentityHashMap<>();

  /** Creates an empty table. */
  public CallTable(LongSupplier nanoTime) {
    this.nanoTime = nanoTime;
  }

  /** Records the start of a call. */
  public synchronized Call begin(String service, Identity instance, Object request, Object choice) {
    long now = expire();
    if (underWay.size() >= MAX_CALLS) {
      forget(first(underWay.keySet()));
    }
    Call call = new Call(instance(now, service, instance), now);
    call.instance.begin(now);
    underWay.put(call, new Keys(request, choice));
    byKey.put(request, call);
    byKey.put(choice, call);
    return call;
  }

  /** Records the end of a call and returns it; {@code null} if it has ended or is forgotten. */
  public synchronized @Nullable Call end(@Nullable Object request, Object choice, Call.End end) {
    // The request comes first: a load balancer may return the same choice for many calls.
    Call call = byKey.getOrDefault(request, byKey.get(choice));
    if (call != null) {
      long now = nanoTime.getAsLong();
      remove(call);
      call.instance.end(now, now - call.since, end);
    }
    return call;
  }

  /** Returns the instances that were called, ordered by service and id. */
  public synchronized List<CalledInstance> describe(Function<Identity, @Nullable Double> phi) {
    expire();
    return instances.entrySet().stream()
        .map(each -> each.getValue().describe(each.getKey().id().value(), phi.apply(each.getKey())))
        .filter(each -> each.calls() > 0)
        .sorted(
            Comparator.comparing(CalledInstance::service).thenComparing(CalledInstance::instance))
        .toList();
  }

  /** Drops calls and instances that are too old, and returns the time. */
  synchronized long expire() {
    long now = nanoTime.getAsLong();
    while (!underWay.isEmpty() && now - first(underWay.keySet()).since > LONGEST_CALL.toNanos()) {
      forget(first(underWay.keySet()));
    }
    while (!instances.isEmpty()
        && now - first(instances.values()).usedAt > LONGEST_UNUSED.toNanos()) {
      instances.remove(first(instances.keySet()));
    }
    return now;
  }

  synchronized InstanceCalls instance(long now, String service, Identity identity) {
    InstanceCalls instance = instances.get(identity);
    if (instance == null) {
      instance = new InstanceCalls(service, timeOf(service));
      if (instances.size() >= MAX_INSTANCES) {
        instances.remove(first(instances.keySet()));
      }
      instances.put(identity, instance);
    }
    instance.usedAt = now;
    return instance;
  }

  private RecentTime timeOf(String service) {
    for (InstanceCalls other : instances.values()) {
      if (other.service.equalsIgnoreCase(service)) { // Eureka writes names in capitals
        return other.ofService;
      }
    }
    return new RecentTime(20);
  }

  private void forget(Call call) {
    remove(call);
    call.instance.forget();
  }

  private void remove(Call call) {
    Keys keys = Objects.requireNonNull(underWay.remove(call));
    byKey.remove(keys.request, call);
    byKey.remove(keys.choice, call);
  }

  private static <T> T first(Collection<T> all) {
    return all.iterator().next();
  }
}
