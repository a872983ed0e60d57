package io.gossip.spring.loadbalancer.calls;

import io.gossip.membership.Identity;
import java.time.Duration;
import java.util.Collection;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The records of one service's instances and its calls under way, within bounds. Not thread-safe.
 */
final class InstanceTable {

  /** Maximum number of instances that are not listed. Beyond it, the first one is dropped. */
  static final int MAX_UNLISTED = 4096;

  /** Maximum number of calls under way. Beyond it, an instance forgets its oldest. */
  static final int MAX_CALLS = 16_384;

  /** Time after which a call is forgotten, because clients do not report every end. */
  static final Duration LONGEST_CALL = Duration.ofMinutes(2);

  /** Time after which an instance is no longer described, and dropped unless it is listed. */
  static final Duration LONGEST_UNUSED = Duration.ofMinutes(10);

  private final CallRules rules;
  private final Map<Identity, InstanceCalls> instances = new LinkedHashMap<>();
  private final IdentityHashMap<Object, Call> underWay = new IdentityHashMap<>();
  final RecentTime recentTime = new RecentTime(20);
  private int listed;
  private long calls;

  InstanceTable(CallRules rules) {
    this.rules = rules;
  }

  Collection<InstanceCalls> all() {
    return instances.values();
  }

  boolean hasHadCalls() {
    return calls > 0;
  }

  /** Returns the number of instances and of calls under way. */
  int size() {
    return instances.size() + underWay.size();
  }

  void list(long now, Collection<Identity> all) {
    Set<Identity> known = new HashSet<>(all);
    listed = known.size();
    all.forEach(each -> instances.computeIfAbsent(each, identity -> create(now, identity)));
    for (InstanceCalls each : instances.values()) {
      boolean isListed = known.contains(each.identity);
      if (isListed && !each.isListed && each.hasLeftList) {
        each.reopen(now); // whatever took it out of the list explains its failures, and is over
      }
      each.hasLeftList |= each.isListed;
      each.isListed = isListed;
    }
  }

  @Nullable InstanceCalls find(Identity identity) {
    return instances.get(identity);
  }

  /** Returns the record of an instance, and notes that it is in use. */
  InstanceCalls use(long now, Identity identity) {
    InstanceCalls instance = instances.get(identity);
    if (instance == null) {
      if (instances.size() - listed >= MAX_UNLISTED) {
        all().stream().filter(each -> !each.isListed).findFirst().ifPresent(this::drop);
      }
      instance = create(now, identity);
      instances.put(identity, instance);
    }
    instance.usedAt = now;
    return instance;
  }

  @Nullable Call findCall(@Nullable Object key) {
    return underWay.get(key);
  }

  void add(Call call) {
    Call oldest = call.instance.oldest();
    Call sameKey = underWay.get(call.key);
    if (sameKey != null) {
      forget(sameKey);
    } else if (underWay.size() >= MAX_CALLS && oldest != null) {
      forget(oldest);
    }
    underWay.put(call.key, call);
    call.instance.began(call);
    calls++;
  }

  /** Returns whether the call was still under way. */
  boolean remove(Call call) {
    return call.instance.underWay.remove(call) && underWay.remove(call.key) != null;
  }

  /** Drops the calls and instances that are too old. */
  void expire(long now, AnswerTimes times) {
    for (InstanceCalls each : instances.values()) {
      for (Call call = each.oldest();
          call != null && now - call.since > LONGEST_CALL.toNanos();
          call = each.oldest()) {
        forget(call);
        if (!each.quarantine.isOn()) {
          times.add(LONGEST_CALL.toNanos()); // probably a stream, of which more will come
        }
      }
    }
    all().removeIf(each -> !each.isListed && now - each.usedAt > LONGEST_UNUSED.toNanos());
  }

  private InstanceCalls create(long now, Identity identity) {
    return new InstanceCalls(now, identity, rules, recentTime, () -> calls);
  }

  private void drop(InstanceCalls instance) {
    List.copyOf(instance.underWay).forEach(this::forget);
    instances.remove(instance.identity);
  }

  private void forget(Call call) {
    remove(call);
    call.instance.forgot(call);
  }
}
