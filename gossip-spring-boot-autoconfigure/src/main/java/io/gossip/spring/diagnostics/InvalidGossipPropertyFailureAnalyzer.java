package io.gossip.spring.diagnostics;

import io.gossip.membership.OneLine;
import org.springframework.boot.diagnostics.AbstractFailureAnalyzer;
import org.springframework.boot.diagnostics.FailureAnalysis;

/** Names the property with an invalid value, and the rule that the value breaks. */
final class InvalidGossipPropertyFailureAnalyzer
    extends AbstractFailureAnalyzer<InvalidGossipPropertyException> {

  @Override
  protected FailureAnalysis analyze(Throwable rootFailure, InvalidGossipPropertyException cause) {
    boolean isHidden = cause.value().equals("******");
    String description =
        "Property \""
            + cause.property()
            + "\" "
            + cause.rule()
            + (isHidden ? "." : ", but its value is \"" + cause.value() + "\".");
    String action =
        "Correct the value of \""
            + cause.property()
            + "\", or the other properties that this rule names.";
    if (cause.value().contains("${")) {
      action = "Set the environment variable or property that the placeholder in this value names.";
    } else if (cause.property().startsWith("gossip.encryption.keys")) {
      action += " This command makes a key: head -c 32 /dev/urandom | base64";
    }
    return new FailureAnalysis(OneLine.of(description), OneLine.of(action), cause);
  }
}
