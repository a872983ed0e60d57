package io.gossip.swim.view;

import io.gossip.wire.Update;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Writes this node's own state, and purges old deletions. Only the owner of a state writes it. */
public final class StateWriter {

  /** The time of the deletion of each deleted key. */
  private final Map<String, Long> deletedAt = new LinkedHashMap<>();

  private StateCopy copy = StateCopy.EMPTY;

  /**
   * Creates a writer with these initial values.
   *
   * @throws IllegalArgumentException if they exceed a limit; the message names it
   */
  public StateWriter(Map<String, String> initial) {
    write(0, initial);
  }

  /** Returns the current state. */
  public VersionedState state() {
    return new VersionedState(copy);
  }

  /**
   * Writes changes; each one gets a version of its own. Deletions come first, so that they can be
   * purged if the values need their room.
   *
   * @param changes new value by key; {@code null} deletes the key
   * @return whether anything has changed
   * @throws IllegalArgumentException if a limit would be exceeded; the message names the key, its
   *     size and the limit, and the state is unchanged
   */
  public boolean write(long now, Map<String, ? extends @Nullable String> changes) {
    List<Update.Entry> newer = new ArrayList<>();
    TreeMap<String, @Nullable String> sorted = new TreeMap<>(changes);
    sorted.forEach(StateLimits::check);
    addChanges(sorted, true, newer);
    addChanges(sorted, false, newer);
    if (newer.isEmpty()) {
      return false;
    }
    StateCopy written = copy.with(newer);
    Map<String, String> live = written.valuesByKey();
    StateLimits.check(live);
    for (Update.Entry entry : newer) {
      if (entry.value() == null) {
        deletedAt.put(entry.key(), now);
      }
    }
    commit(makeRoom(written));
    return true;
  }

  /**
   * Purges deletions that are older than the grace time. The newest entry stays, even if it is a
   * deletion.
   *
   * @return whether any deletion was purged
   */
  public boolean purge(long now, long graceNanos) {
    boolean purged = false;
    Update.Entry oldest = copy.oldestDeletion();
    while (oldest != null && now - deletedAt.getOrDefault(oldest.key(), now) >= graceNanos) {
      commit(copy.purgedTo(oldest.version()));
      oldest = copy.oldestDeletion();
      purged = true;
    }
    return purged;
  }

  private void addChanges(
      Map<String, @Nullable String> changes, boolean deletions, List<Update.Entry> newer) {
    changes.forEach((key, value) -> {
      String current = copy.valuesByKey().get(key);
      boolean differs = value == null ? current != null : !value.equals(current);
      if (differs && deletions == (value == null)) {
        newer.add(new Update.Entry(key, copy.version() + newer.size() + 1, value));
      }
    });
  }

  /** Purges deletions before the end of their grace time if values need their room. */
  private static StateCopy makeRoom(StateCopy written) {
    StateCopy roomy = written;
    Update.Entry oldest = roomy.oldestDeletion();
    while (oldest != null && !StateLimits.fitOwner(roomy.entries())) {
      roomy = roomy.purgedTo(oldest.version());
      oldest = roomy.oldestDeletion();
    }
    return roomy;
  }

  private void commit(StateCopy newer) {
    assert newer.entries().isEmpty() || newer.version() > newer.purged() : newer;
    copy = newer.reusingValuesOf(copy);
    deletedAt.keySet().retainAll(newer.deletions());
  }
}
