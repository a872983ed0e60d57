package io.gossip.spring.diagnostics;

import io.gossip.membership.OneLine;
import org.springframework.boot.diagnostics.AbstractFailureAnalyzer;
import org.springframework.boot.diagnostics.FailureAnalysis;

/** Names the property that is too large to be announced, its size and the limit. */
final class MetadataTooLargeFailureAnalyzer
    extends AbstractFailureAnalyzer<MetadataTooLargeException> {

  @Override
  protected FailureAnalysis analyze(Throwable rootFailure, MetadataTooLargeException cause) {
    String description =
        "The "
            + cause.what()
            + " of \""
            + OneLine.of(cause.property())
            + "\" has "
            + cause.size()
            + " "
            + cause.unit()
            + "; a member may announce at most "
            + cause.limit()
            + ".";
    return new FailureAnalysis(
        description,
        "Announce less with this property, because each member keeps a copy of what all others"
            + " announce. Put large values where callers can fetch them, and announce only the"
            + " address.",
        cause);
  }
}
