package io.gossip.sim;

import io.gossip.addon.revocation.protocol.ListConfirmation;
import io.gossip.wire.TableEntry;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Everything that was written to tables in a world, and the rules for it. T1: a write wins against
 * what its writer held, and no key goes back to a lower stamp, so nothing deleted returns. T2 is in
 * {@link TableLoad}. T3: a writer is told if its value is replaced by one that did not know it, and
 * no other member is told without that cause. V1: no process holds what the authority has not
 * written. V2: a list that a process takes for whole is one that the authority has confirmed.
 */
final class WriteLedger {
  /** What the writer of each entry held before. */
  private final Map<TableEntry, @Nullable TableEntry> parents = new LinkedHashMap<>();

  private final Set<Map<String, String>> confirmedLists = new LinkedHashSet<>();

  void add(@Nullable TableEntry parent, TableEntry entry) {
    if (parent != null && entry.stamp() <= parent.stamp()) {
      throw new Violation("T1: " + entry + " does not overrule " + parent);
    }
    parents.put(entry, parent);
  }

  /** Records the confirmation of a list, and returns its value. */
  String confirmed(Map<String, String> values, ListConfirmation confirmation) {
    Map<String, String> list = new TreeMap<>(values);
    list.put(ListConfirmation.KEY, confirmation.value());
    confirmedLists.add(list);
    return confirmation.value();
  }

  void checkChange(SimNode node, @Nullable TableEntry before, TableEntry after, boolean isTold) {
    if (!parents.containsKey(after)) {
      throw new Violation("V1: " + node + " takes the forged " + after);
    }
    if (before == null) {
      return;
    }
    if (after.stamp() < before.stamp()) {
      throw new Violation("T1: " + node + " goes back from " + before + " to " + after);
    }
    boolean isLost = !knows(after, before) && !Objects.equals(before.value(), after.value());
    if (before.writer().equals(node.id().value()) ? isLost && !isTold : isTold && !isLost) {
      throw new Violation(
          "T3: "
              + node
              + (isTold ? " is" : " is not")
              + " told that "
              + before
              + " lost to "
              + after);
    }
  }

  void checkList(SimNode node, Map<String, String> values) {
    ListConfirmation confirmation = ListConfirmation.in(values);
    if (confirmation != null && confirmation.confirms(values) && !confirmedLists.contains(values)) {
      throw new Violation("V2: " + node + " takes " + values + " for the whole list");
    }
  }

  private boolean knows(TableEntry later, TableEntry earlier) {
    for (TableEntry each = later; each != null; each = parents.get(each)) {
      if (each.writer().equals(earlier.writer()) && each.stamp() >= earlier.stamp()) {
        return true;
      }
    }
    return false;
  }
}
