package io.gossip.addon.table.protocol;

import io.gossip.swim.SwimStats.Drop;
import io.gossip.swim.kernel.Kernel;
import io.gossip.swim.kernel.VerificationBudget;
import io.gossip.swim.view.Peer;
import io.gossip.wire.Signature;
import io.gossip.wire.TableEntry;
import java.util.LinkedHashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Checks the signatures of received entries. The checks have their own budget, so that a member
 * with the wrong authority key still takes news of members.
 */
final class EntryChecks {
  private record Refused(long hash, @Nullable Signature signature) {}

  private final Kernel kernel;
  private final TableOutput output;
  private final VerificationBudget budget;

  /** These come again with each repair, and must not use up the budget for the genuine ones. */
  private final Set<Refused> refused = new LinkedHashSet<>();

  EntryChecks(Kernel kernel, TableOutput output) {
    this.kernel = kernel;
    this.output = output;
    this.budget = new VerificationBudget(kernel.origin, kernel.stats, kernel.output);
  }

  /** Notes that the current packet answers a question of this node. */
  void markProven() {
    kernel.origin.markProven();
  }

  boolean admits(Peer sender, TableEntry entry) {
    if (!output.trusts(sender.member)) {
      kernel.stats.drop(Drop.FILTERED);
      return false;
    }
    Refused same = new Refused(entry.hash(), entry.signature());
    if (!refused.contains(same)) {
      if (!budget.allowsCheck()) {
        return false;
      }
      if (output.isGenuine(entry)) {
        return true;
      }
      budget.recordFailure();
      refused.add(same);
      if (refused.size() > Table.MOST_VALUES) {
        refused.remove(refused.iterator().next());
      }
    }
    kernel.stats.drop(Drop.FORGED);
    return false;
  }
}
