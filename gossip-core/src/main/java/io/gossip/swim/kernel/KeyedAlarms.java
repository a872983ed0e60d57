package io.gossip.swim.kernel;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.ObjLongConsumer;

/**
 * One alarm for each of some keys, such as suspected members. Only those that are set take room.
 */
public final class KeyedAlarms<K> {

  private final Timers timers;
  private final ObjLongConsumer<K> action;
  private final Map<K, Alarm> alarms = new LinkedHashMap<>();

  /** Creates alarms that run as long as this node is a member and does not leave. */
  public KeyedAlarms(Timers timers, ObjLongConsumer<K> action) {
    this.timers = timers;
    this.action = action;
  }

  /** Returns the alarm of a key, which the caller has to set. */
  public Alarm of(K key) {
    return alarms.computeIfAbsent(
        key, _ -> timers.alarm(Timers.Scope.WHILE_STAYING, now -> run(now, key)));
  }

  private void run(long now, K key) {
    alarms.remove(key);
    action.accept(key, now);
  }
}
