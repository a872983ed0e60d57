package io.gossip.addon.table.protocol;

import io.gossip.membership.Member;
import io.gossip.membership.NodeId;
import io.gossip.wire.TableEntry;
import io.gossip.wire.TableMessage.TableAnswer;
import java.util.List;
import java.util.Map;

/** What the protocol of one table asks and tells the application. */
public interface TableOutput {
  /** Returns whether this member may pass entries on. */
  boolean trusts(Member sender);

  /** Returns whether an entry is signed as it has to be. */
  boolean isGenuine(TableEntry entry);

  /** Passes on an entry of another member that has won here. */
  void received(TableEntry entry);

  /** Passes on such entries that have arrived together, so that no reader sees only some. */
  default void receivedTogether(List<TableEntry> entries) {
    entries.forEach(this::received);
  }

  /** Reports, once for each {@link TableInput#write}, whether enough other members hold it. */
  void held(long ticket, boolean isHeld);

  /**
   * Answers all calls of {@link TableInput#fetch} so far.
   *
   * @param isFromMember {@code false} if there is no member to ask. A further call follows when one
   *     has answered
   */
  void fetched(boolean isFromMember);

  /** Passes on the question of a member about an entry that this node holds. */
  void asked(NodeId asker, long nonce, TableEntry entry);

  /** Answers {@link TableInput#survey} with the last answer of each member that has given one. */
  void surveyed(long ticket, Map<NodeId, TableAnswer> answers);

  /** Reports that this node leaves, and no member that stays is known to hold its table. */
  void leavesAsLastHolder();
}
