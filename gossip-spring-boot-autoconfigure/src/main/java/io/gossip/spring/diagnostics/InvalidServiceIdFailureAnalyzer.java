package io.gossip.spring.diagnostics;

import io.gossip.membership.OneLine;
import org.springframework.boot.diagnostics.AbstractFailureAnalyzer;
import org.springframework.boot.diagnostics.FailureAnalysis;

/** Explains why a name cannot be a service id, and proposes a valid one. */
final class InvalidServiceIdFailureAnalyzer
    extends AbstractFailureAnalyzer<InvalidServiceIdException> {

  @Override
  protected FailureAnalysis analyze(Throwable rootFailure, InvalidServiceIdException cause) {
    String description =
        "\""
            + cause.serviceId()
            + "\" from \""
            + cause.property()
            + "\" is not a valid service id. Callers use the service id as the host of a URL, as in"
            + " http://"
            + cause.serviceId()
            + "/. A host may only have letters, digits, hyphens and dots, and no digit directly"
            + " after the last dot.";
    String action =
        "Set \"gossip.instance.service-id\" to \""
            + cause.proposal()
            + "\". If the application offers no service, set"
            + " \"gossip.instance.register=false\": then it needs no service id.";
    return new FailureAnalysis(OneLine.of(description), action, cause);
  }
}
