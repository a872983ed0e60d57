package io.gossip.spring.diagnostics;

import io.gossip.membership.OneLine;

/** Another live process has the id of this node. The node has been stopped again. */
public final class DuplicateNodeIdException extends RuntimeException {

  private static final long serialVersionUID = 1L;

  private final String nodeId;
  private final String cluster;

  /** Names the id, and the cluster in which it is taken. */
  public DuplicateNodeIdException(String nodeId, String cluster) {
    super("node id '" + nodeId + "' is taken in cluster '" + OneLine.of(cluster) + "'");
    this.nodeId = nodeId;
    this.cluster = cluster;
  }

  /** Returns the id. */
  public String nodeId() {
    return nodeId;
  }

  /** Returns the name of the cluster. */
  public String cluster() {
    return cluster;
  }
}
