package io.gossip.spring.diagnostics;

import io.gossip.KeyRequiredException;
import org.springframework.boot.diagnostics.AbstractFailureAnalyzer;
import org.springframework.boot.diagnostics.FailureAnalysis;

/** Says why the node needs a key, and how to make one. */
final class KeyRequiredFailureAnalyzer extends AbstractFailureAnalyzer<KeyRequiredException> {

  @Override
  protected FailureAnalysis analyze(Throwable rootFailure, KeyRequiredException cause) {
    return new FailureAnalysis(cause.problem() + ".", cause.remedy() + ".", cause);
  }
}
