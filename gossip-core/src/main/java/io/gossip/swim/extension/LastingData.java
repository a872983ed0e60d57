package io.gossip.swim.extension;

/**
 * An extension whose data outlive the member that wrote them. Before the node leaves, the engine
 * helps it to find a successor: a member that has the data and stays.
 */
public interface LastingData extends Extension {

  /** Returns whether there is something that a restarted seed should get soon. */
  boolean hasEntries();

  /** Asks some members whether they have the data. */
  void askForSuccessor(long now);

  /** Returns whether this node may be the last one that holds some of the data. */
  boolean lacksSuccessor();

  /** Is called when the leave begins, with or without a successor. */
  void endSuccessorSearch();
}
