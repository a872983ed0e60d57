package io.gossip.spring.settings;

import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The keys that this member refuses. A large update of another member comes in several packets, and
 * a part of it may be invalid. So a refusal counts only when no more keys of its group arrive. Any
 * thread may ask; changes need the lock of {@link SettingsBinding}.
 */
final class Refusals {

  /** The time without a new key after which a group is refused. */
  static final Duration QUIET = Duration.ofSeconds(1);

  /** The longest time for which new keys put off the refusal of an earlier one. */
  private static final Duration LONGEST = Duration.ofSeconds(30);

  private static final int MOST_LOGGED = 20;
  private static final Logger log = LoggerFactory.getLogger(Refusals.class);

  /** The {@link System#nanoTime} at which each recent write of another member has arrived. */
  private final Map<String, Long> arrivals = new HashMap<>();

  private volatile ValueCheck.Choice latest = new ValueCheck.Choice(Map.of(), Map.of(), List.of());
  private volatile Map<String, String> reasons = Map.of();

  /** Notes keys with new writes, of which some come from other members. */
  void written(Set<String> keys, Collection<String> fromOthers, long now) {
    arrivals.keySet().removeAll(keys);
    arrivals.values().removeIf(time -> now - time > LONGEST.toNanos());
    fromOthers.forEach(key -> arrivals.put(key, now));
    Map<String, String> staying = new TreeMap<>(reasons);
    staying.keySet().removeAll(keys);
    reasons = staying;
  }

  void chosen(ValueCheck.Choice choice) {
    latest = choice;
  }

  /** Lets the refusals of the latest choice count that are due. Returns those that have ended. */
  Set<String> decide(long now) {
    Map<String, String> due = new TreeMap<>();
    for (Set<String> group : latest.groups()) {
      boolean isQuiet = group.stream().noneMatch(key -> arrivedWithin(QUIET, key, now));
      for (String key : group) {
        if (isQuiet || reasons.containsKey(key) || !arrivedWithin(LONGEST, key, now)) {
          due.compute(key, (same, none) -> latest.refusals().get(key));
        }
      }
    }
    latest.refusals().entrySet().stream()
        .filter(each ->
            due.containsKey(each.getKey()) && !each.getValue().equals(reasons.get(each.getKey())))
        .map(Map.Entry::getValue)
        .limit(MOST_LOGGED)
        .forEach(reason -> log.warn("A setting of the cluster is not used here: {}", reason));
    Set<String> ended = new HashSet<>(reasons.keySet());
    ended.removeAll(due.keySet());
    reasons = due;
    return ended;
  }

  /** Returns the reasons by key. */
  Map<String, String> reasons() {
    return reasons;
  }

  /** Returns the keys that are not accepted, whether their refusal counts already or not. */
  Set<String> keys() {
    return latest.refusals().keySet();
  }

  /** Returns whether a key is neither accepted nor refused yet. */
  boolean isOpen(String key) {
    return latest.refusals().containsKey(key) && !reasons.containsKey(key);
  }

  boolean areOpen() {
    return latest.refusals().keySet().stream().anyMatch(this::isOpen);
  }

  private boolean arrivedWithin(Duration time, String key, long now) {
    Long arrival = arrivals.get(key);
    return arrival != null && now - arrival < time.toNanos();
  }
}
