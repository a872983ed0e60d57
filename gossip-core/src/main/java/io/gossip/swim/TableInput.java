package io.gossip.swim;

import io.gossip.wire.TableEntry;
import java.util.List;

/** The inputs of the state machine for one table. Their entries must be valid and genuine. */
public interface TableInput {
  /** Adds writes of this node, and tells all members. */
  void write(long now, long ticket, List<TableEntry> entries);

  /** Adds stored entries. Members that lack them get them by repair. */
  void restore(List<TableEntry> entries);

  /** Gets the table of a member, as soon as there is one. */
  void fetch();
}
