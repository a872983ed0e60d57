package io.gossip.addon.table.protocol;

import io.gossip.membership.NodeId;
import io.gossip.wire.TableEntry;
import io.gossip.wire.TableMessage.TableAnswer;
import java.util.List;

/** The inputs of the state machine for one table. Their entries must be valid and genuine. */
public interface TableInput {
  /** Adds writes of this node, and tells all members. */
  void write(long now, long ticket, List<TableEntry> entries);

  /** Adds stored entries. Members that lack them get them by repair. */
  void restore(List<TableEntry> entries);

  /** Gets the table of a member, as soon as there is one. */
  void fetch();

  /**
   * Asks members what they do with the entry of this hash, until they have decided or the time is
   * over. The caller bounds the open tickets.
   */
  void survey(long now, long ticket, long hash, List<NodeId> members, long timeoutNanos);

  /** Answers {@link TableOutput#asked}. */
  void answer(long now, NodeId asker, TableAnswer answer);
}
