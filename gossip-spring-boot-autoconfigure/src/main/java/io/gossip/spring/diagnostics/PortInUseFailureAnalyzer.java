package io.gossip.spring.diagnostics;

import io.gossip.PortInUseException;
import org.springframework.boot.diagnostics.AbstractFailureAnalyzer;
import org.springframework.boot.diagnostics.FailureAnalysis;

/** Explains that the port of the node is in use, and what can be done. */
final class PortInUseFailureAnalyzer extends AbstractFailureAnalyzer<PortInUseException> {

  @Override
  protected FailureAnalysis analyze(Throwable rootFailure, PortInUseException cause) {
    String description =
        cause.getMessage() + ". The node needs one port for UDP and TCP (\"gossip.bind.port\").";
    String action =
        "Stop the process that uses the port (\"ss -lntup\" shows it), or choose another port with"
            + " \"gossip.bind.port\" (0 for any free one), or let the node try the next ports with"
            + " \"gossip.bind.port-attempts\". With \"gossip.seeds=localhost\" and neither of these"
            + " properties set, applications on one machine find free ports by themselves."
            + " If another context of this application has the port, give each context its own.";
    return new FailureAnalysis(description, action, cause);
  }
}
