package io.gossip.spring.service;

import io.gossip.revocation.Revocation;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** The revocations that have begun and ended between two lists. A new end is no change. */
public record RevocationChange(List<Revocation> added, List<Revocation> removed) {

  /** Compares two lists. */
  public static RevocationChange between(List<Revocation> before, List<Revocation> after) {
    return new RevocationChange(without(after, before), without(before, after));
  }

  /** Returns whether both lists revoke the same. */
  public boolean isEmpty() {
    return added.isEmpty() && removed.isEmpty();
  }

  private static List<Revocation> without(List<Revocation> list, List<Revocation> other) {
    Set<String> subjects = other.stream().map(RevocationText::subject).collect(Collectors.toSet());
    return list.stream()
        .filter(entry -> !subjects.contains(RevocationText.subject(entry)))
        .toList();
  }
}
