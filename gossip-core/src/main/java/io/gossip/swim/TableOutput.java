package io.gossip.swim;

import io.gossip.membership.Member;
import io.gossip.wire.TableEntry;

/** The part of {@link Output} for one table. */
public interface TableOutput {
  /** Returns whether this member may pass entries on. */
  boolean trusts(Member sender);

  /** Returns whether an entry is signed as it has to be. */
  boolean isGenuine(TableEntry entry);

  /** Passes on an entry of another member that has won here. */
  void received(TableEntry entry);

  /** Reports, once for each {@link TableInput#write}, whether enough other members hold it. */
  void held(long ticket, boolean isHeld);

  /** Answers all calls of {@link TableInput#fetch} so far. */
  void fetched();
}
