package io.gossip.swim.view;

import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The rumors of one kind in their sending order, at most one for each subject. Each operation takes
 * logarithmic time.
 */
final class RumorQueue {
  private final Map<Long, Rumor> bySubject = new LinkedHashMap<>();
  private final TreeSet<Rumor> inOrder = new TreeSet<>(Rumor.ORDER);

  /** The subjects whose rumors this node has to broadcast. */
  final Set<Long> urgent = new LinkedHashSet<>();

  void add(Rumor rumor) {
    bySubject.put(rumor.subject(), rumor);
    inOrder.add(rumor);
  }

  void remove(Rumor rumor) {
    bySubject.remove(rumor.subject());
    inOrder.remove(rumor);
  }

  @Nullable Rumor get(long subject) {
    return bySubject.get(subject);
  }

  List<Rumor> all() {
    return List.copyOf(inOrder);
  }

  int size() {
    return inOrder.size();
  }

  /** Returns the first rumor that takes at most {@code bytes}. */
  @Nullable Rumor first(int bytes) {
    return inOrder.isEmpty() ? null : fitting(inOrder.first(), bytes);
  }

  /**
   * Returns the first rumor after the given one that takes at most {@code bytes}. The given one may
   * have been removed.
   */
  @Nullable Rumor next(Rumor after, int bytes) {
    return fitting(inOrder.higher(after), bytes);
  }

  /** Returns the rumor with the most transmissions; of several the largest, then the oldest. */
  @Nullable Rumor mostTold() {
    if (inOrder.isEmpty()) {
      return null;
    }
    Rumor last = inOrder.last();
    return inOrder.ceiling(Rumor.bound(last.update(), last.transmissions(), Integer.MAX_VALUE));
  }

  /**
   * Returns the given rumor or the first one after it that fits. Larger ones are skipped in one
   * step.
   */
  private @Nullable Rumor fitting(@Nullable Rumor rumor, int bytes) {
    Rumor found = rumor;
    while (found != null && found.size() > bytes) {
      found = inOrder.ceiling(Rumor.bound(found.update(), found.transmissions(), bytes));
    }
    return found;
  }
}
