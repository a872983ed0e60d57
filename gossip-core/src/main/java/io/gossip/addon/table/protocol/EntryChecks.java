package io.gossip.addon.table.protocol;

import io.gossip.swim.SwimStats;
import io.gossip.swim.SwimStats.Drop;
import io.gossip.swim.members.EngineContext;
import io.gossip.swim.members.PacketOrigin;
import io.gossip.swim.members.Peer;
import io.gossip.swim.transmit.VerificationBudget;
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

  private final SwimStats stats;
  private final TableOutput output;
  private final PacketOrigin source;
  private final VerificationBudget budget;

  /** These come again with each repair, and must not use up the budget for the genuine ones. */
  private final Set<Refused> refused = new LinkedHashSet<>();

  EntryChecks(EngineContext context, TableOutput output, PacketOrigin source) {
    this.stats = context.stats();
    this.output = output;
    this.source = source;
    this.budget = new VerificationBudget(source, stats, context.output());
  }

  /** Notes that the current packet answers a question of this node. */
  void markProven() {
    source.markProven();
  }

  boolean admits(Peer sender, TableEntry entry) {
    if (!output.trusts(sender.member)) {
      stats.drop(Drop.FILTERED);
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
    stats.drop(Drop.FORGED);
    return false;
  }
}
