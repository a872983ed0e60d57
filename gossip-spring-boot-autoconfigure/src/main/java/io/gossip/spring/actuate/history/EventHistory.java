package io.gossip.spring.actuate.history;

import io.gossip.MembershipListener;
import io.gossip.membership.Membership;
import io.gossip.membership.MembershipEvent;
import io.gossip.spring.transition.Transition;
import io.gossip.spring.transition.TransitionType;
import io.gossip.spring.transition.Transitions;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Keeps the latest transitions in memory. Beyond the capacity, old ones are dropped. It holds texts
 * and no members, so that old views can be freed. Thread-safe. Recording takes the same short time
 * however many transitions are kept. The history continues when the node is stopped and started
 * again.
 *
 * <p>Each start, stop and change of readiness causes updates, so that after a day of deployments
 * nothing else would be left. Therefore, only updates that matter are recorded ({@code
 * RelevantChanges}), and they are dropped first as long as they use more than a quarter of the
 * capacity. Problems, such as failures, always keep a quarter: the replacement of a hundred members
 * alone causes three hundred transitions. So the reason why a member was declared dead is not lost
 * because the status of another member keeps changing, or because of a deployment. In a quiet
 * cluster, the whole capacity is used.
 */
public final class EventHistory implements MembershipListener {

  /**
   * Largest possible capacity. Each transition takes some 300 bytes, and 4 KB if all names are
   * long.
   */
  public static final int MAX_CAPACITY = 10_000;

  private static final int SHARE = 4; // one quarter is for updates, and one for problems

  /** Problems, and the end of problems. */
  private static final Set<TransitionType> PROBLEMS =
      EnumSet.of(
          TransitionType.FAILED,
          TransitionType.ZONE_UNREACHABLE,
          TransitionType.ZONE_REACHABLE,
          TransitionType.ISOLATED,
          TransitionType.CONNECTED,
          TransitionType.CONFLICT,
          TransitionType.RESYNC);

  private final int capacity;
  private final InstantSource clock;
  private final ArrayDeque<RecordedTransition> updates = new ArrayDeque<>();
  private final ArrayDeque<RecordedTransition> problems = new ArrayDeque<>();
  private final ArrayDeque<RecordedTransition> others = new ArrayDeque<>();
  private long recorded;

  /** Creates an empty history. */
  public EventHistory(int capacity) {
    this(capacity, InstantSource.system());
  }

  EventHistory(int capacity, InstantSource clock) {
    if (capacity < 1 || capacity > MAX_CAPACITY) {
      throw new IllegalArgumentException(
          "capacity must be 1 to " + MAX_CAPACITY + ", but was " + capacity);
    }
    this.capacity = capacity;
    this.clock = clock;
  }

  @Override
  public void onEvent(MembershipEvent event, Membership view) {
    Transition transition = Transitions.of(event, view);
    if (transition != null) {
      add(transition);
    }
  }

  @Override
  public void onResync(Membership view, int dropped) {
    add(Transitions.resync(view, dropped));
  }

  private synchronized void add(Transition transition) {
    RecordedTransition latest = new RecordedTransition(++recorded, clock.instant(), transition);
    queueOf(transition.type()).addLast(latest);
    if (updates.size() + problems.size() + others.size() > capacity) {
      queueToShorten().removeFirst();
    }
  }

  private ArrayDeque<RecordedTransition> queueOf(TransitionType type) {
    if (type == TransitionType.UPDATED) {
      return updates;
    }
    return PROBLEMS.contains(type) ? problems : others;
  }

  /**
   * Returns the queue that loses its oldest transition: the updates if they exceed their share,
   * otherwise the older of the others and of the problems that exceed their share.
   */
  private ArrayDeque<RecordedTransition> queueToShorten() {
    int share = capacity / SHARE;
    if (updates.size() > share) {
      return updates;
    }
    if (others.isEmpty()) {
      return problems;
    }
    boolean problemsAreOlder =
        problems.size() > share && problems.getFirst().sequence() < others.getFirst().sequence();
    return problemsAreOlder ? problems : others;
  }

  /** Returns the maximum number of transitions that are kept. */
  public int capacity() {
    return capacity;
  }

  /**
   * Returns the number of transitions recorded since this process started, including those that
   * were dropped.
   */
  public synchronized long recorded() {
    return recorded;
  }

  /**
   * Returns the latest transitions that match, the newest first.
   *
   * @param limit maximum number of transitions
   */
  public List<RecordedTransition> latest(Predicate<RecordedTransition> wanted, int limit) {
    List<RecordedTransition> all = all();
    all.sort(Comparator.comparingLong(RecordedTransition::sequence).reversed());
    return all.stream().filter(wanted).limit(limit).toList();
  }

  private synchronized List<RecordedTransition> all() {
    List<RecordedTransition> all = new ArrayList<>(updates);
    all.addAll(problems);
    all.addAll(others);
    return all;
  }
}
