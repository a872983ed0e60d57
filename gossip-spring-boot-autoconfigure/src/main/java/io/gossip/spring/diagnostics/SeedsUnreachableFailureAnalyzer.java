package io.gossip.spring.diagnostics;

import io.gossip.membership.OneLine;
import io.gossip.swim.SwimReport.SeedReport;
import org.springframework.boot.diagnostics.AbstractFailureAnalyzer;
import org.springframework.boot.diagnostics.FailureAnalysis;

/** Explains for each seed why the node did not join through it. */
final class SeedsUnreachableFailureAnalyzer
    extends AbstractFailureAnalyzer<SeedsUnreachableException> {

  @Override
  protected FailureAnalysis analyze(Throwable rootFailure, SeedsUnreachableException cause) {
    StringBuilder description = new StringBuilder();
    description
        .append(
            "\"gossip.join.fail-fast\" is set, and the node did not find enough members: after a wait of at least ")
        .append(cause.waited().toMillis())
        .append(" ms it knows ")
        .append(cause.members() - 1)
        .append(" other members, but the start waits for ")
        .append(cause.minMembers())
        .append(" members, this node included.");
    for (SeedReport seed : cause.seeds()) {
      description.append(System.lineSeparator()).append("  - ").append(sentence(seed));
    }
    for (String refusal : cause.refusals()) {
      description.append(System.lineSeparator()).append("  - ").append(refusal);
    }
    String action =
        (cause.seeds().isEmpty()
                ? "If the node has a source of seeds, correct what the warnings in the log say about it."
                : "Correct what is said above about the members in \"gossip.seeds\", or in the log about a source of seeds.")
            + " To wait longer, set"
            + " \"gossip.join.startup-timeout\". To start without other members, set"
            + " \"gossip.join.fail-fast=false\": the node then goes on trying.";
    return new FailureAnalysis(description.toString(), action, cause);
  }

  private static String sentence(SeedReport seed) {
    String problem = seed.problem();
    if (problem == null) {
      problem =
          Boolean.TRUE.equals(seed.reachable())
              ? "answered, or is this node itself"
              : "has not answered yet";
    }
    String resolved = seed.resolved().isEmpty() ? "no address" : seed.resolved().toString();
    return seed.seed() + " (" + resolved + "): " + OneLine.of(problem);
  }
}
