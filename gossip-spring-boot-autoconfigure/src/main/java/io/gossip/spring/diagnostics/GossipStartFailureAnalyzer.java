package io.gossip.spring.diagnostics;

import io.gossip.GossipStartException;
import io.gossip.PortInUseException;
import io.gossip.netty.ShellStartException;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.diagnostics.AbstractFailureAnalyzer;
import org.springframework.boot.diagnostics.FailureAnalysis;

/** Explains why the node cannot listen, or has no address to announce. */
final class GossipStartFailureAnalyzer extends AbstractFailureAnalyzer<GossipStartException> {

  @Override
  protected @Nullable FailureAnalysis analyze(Throwable rootFailure, GossipStartException cause) {
    if (cause instanceof PortInUseException) {
      return null; // PortInUseFailureAnalyzer explains it
    }
    String description = cause.getMessage() + ".";
    if (cause.getCause() instanceof ShellStartException reason && reason.isModuleMissing()) {
      return new FailureAnalysis(description, "Use a Java runtime with this module.", cause);
    }
    String action =
        "Check where the node listens (\"gossip.bind.host\", \"gossip.bind.port\") and which"
            + " address it announces (\"gossip.advertise.host\","
            + " \"gossip.advertise.preferred-networks\","
            + " \"gossip.advertise.ignored-interfaces\", \"gossip.advertise.family\").";
    return new FailureAnalysis(description, action, cause);
  }
}
