package io.gossip.addon.table.protocol;

import io.gossip.swim.kernel.BandwidthShares.Share;
import io.gossip.swim.kernel.Kernel;
import io.gossip.swim.view.Peer;
import io.gossip.wire.Message;
import io.gossip.wire.TableMessage.TablePage;
import io.gossip.wire.TableMessage.TableRequest;
import io.gossip.wire.TableMessage.TableRoot;
import java.util.List;

/**
 * Looks for a member that has the same table and stays, before this node leaves. Members with
 * another root get this node's, and so begin a repair.
 */
final class SuccessorSearch {
  private static final int ASKED_AT_ONCE = 3;

  private final Kernel kernel;
  private final Table table;
  private final TableRepair repair;
  private final TableOutput output;
  private long nonce;
  private boolean hasBegun;
  private boolean isReliedOn;
  private long confirmedRoot;

  SuccessorSearch(Kernel kernel, Table table, TableRepair repair, TableOutput output) {
    this.kernel = kernel;
    this.table = table;
    this.repair = repair;
    this.output = output;
  }

  /** Asks some members, unless one has the table. */
  void ask(long now) {
    if (isOpen()) {
      nonce = nonce == 0 ? kernel.random.nextLong() : nonce;
      List<Message> question =
          List.of(
              new TableRoot(table.name(), table.root()), TableRequest.forRoot(table.name(), nonce));
      for (Peer member :
          kernel.selector.pickRare(ASKED_AT_ONCE, peer -> output.trusts(peer.member))) {
        kernel.outbox.sendTogether(now, member, Share.URGENT_DATA, question);
      }
    }
    hasBegun = true;
  }

  /** Answers the search of a member. Two that leave together must not rely on each other. */
  void requested(long now, Peer member, TableRequest request) {
    if (!hasBegun) {
      isReliedOn = true;
      kernel.outbox.sendBare(
          now,
          member.address(),
          new TablePage(table.name(), request.nonce(), 0, table.root(), false));
    }
  }

  /** Handles a page, and returns whether it answers this search. */
  boolean pageReceived(Peer member, TablePage page) {
    boolean isAnswer = hasBegun && page.nonce() == nonce;
    if (isAnswer && member.isActive() && page.sum() == table.root()) {
      confirmedRoot = page.sum();
    }
    return isAnswer;
  }

  /**
   * Returns whether this node may be the last one that holds an entry. A newcomer in the middle of
   * its first copy is not, unless the member that it copies from is handing the table over.
   */
  boolean isOpen() {
    return confirmedRoot != table.root() && (isReliedOn || !repair.hasSuppliedAll());
  }

  void end() {
    if (isOpen()) {
      output.leavesAsLastHolder();
    }
  }
}
