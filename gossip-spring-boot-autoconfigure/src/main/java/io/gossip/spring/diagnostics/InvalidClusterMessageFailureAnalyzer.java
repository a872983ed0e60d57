package io.gossip.spring.diagnostics;

import org.springframework.boot.diagnostics.AbstractFailureAnalyzer;
import org.springframework.boot.diagnostics.FailureAnalysis;

/** Explains why a type cannot be used as a message. */
final class InvalidClusterMessageFailureAnalyzer
    extends AbstractFailureAnalyzer<InvalidClusterMessageException> {

  @Override
  protected FailureAnalysis analyze(Throwable rootFailure, InvalidClusterMessageException cause) {
    return new FailureAnalysis(cause.problem() + ".", cause.remedy() + ".", cause);
  }
}
