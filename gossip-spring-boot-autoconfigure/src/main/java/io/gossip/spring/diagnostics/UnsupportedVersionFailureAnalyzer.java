package io.gossip.spring.diagnostics;

import io.gossip.UnsupportedVersionException;
import org.springframework.boot.diagnostics.AbstractFailureAnalyzer;
import org.springframework.boot.diagnostics.FailureAnalysis;

/** Names the library whose version is not supported. Runs on older versions of Spring Boot, too. */
final class UnsupportedVersionFailureAnalyzer
    extends AbstractFailureAnalyzer<UnsupportedVersionException> {

  @Override
  protected FailureAnalysis analyze(Throwable rootFailure, UnsupportedVersionException cause) {
    return new FailureAnalysis(cause.problem() + ".", cause.remedy() + ".", cause);
  }
}
