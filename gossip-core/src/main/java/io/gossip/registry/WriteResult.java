package io.gossip.registry;

/** What has become of the change of a lease, or of the request for a status. */
public enum WriteResult {
  /** It is in force, and another member has confirmed it, if there is one. */
  DONE,
  /** No member has confirmed it in time, or this node has not joined. It may still take effect. */
  UNCONFIRMED,
  /** There is no such lease or member. */
  UNKNOWN,
  /** The cluster has no room for the lease. */
  FULL,
  /** This node does not run, or has too many changes waiting. Nothing has changed. */
  BUSY,

  /** The member does not take that status, or does not trust the authority of this node. */
  REFUSED
}
