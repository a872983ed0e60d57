package io.gossip.spring.diagnostics;

import io.gossip.membership.OneLine;
import org.springframework.boot.diagnostics.AbstractFailureAnalyzer;
import org.springframework.boot.diagnostics.FailureAnalysis;

/** Explains that two processes have the same node id. */
final class DuplicateNodeIdFailureAnalyzer
    extends AbstractFailureAnalyzer<DuplicateNodeIdException> {

  @Override
  protected FailureAnalysis analyze(Throwable rootFailure, DuplicateNodeIdException cause) {
    String description =
        "Another live process of cluster \""
            + cause.cluster()
            + "\" has the node id \""
            + cause.nodeId()
            + "\".";
    String action =
        "Give each process its own \"gossip.node-id\", or remove this property: the node then"
            + " makes a new id at each start.";
    return new FailureAnalysis(OneLine.of(description), action, cause);
  }
}
