package io.gossip.sim;

import io.gossip.membership.Identity;
import io.gossip.membership.Member;
import java.util.HashMap;
import java.util.Map;

/**
 * Checks S12: no process has a member of another environment in its view, although both have the
 * same cluster name and use each other's former addresses.
 */
final class Environments {
  private final Map<Identity, String> byProcess = new HashMap<>(); // never iterated

  /** Adds the own record of a process, again after each new generation. */
  void add(NodeSpec process, Member self) {
    byProcess.put(self.identity(), process.environment());
  }

  /** Checks the member that an event of a process is about. */
  void check(NodeSpec observer, Member seen) {
    String environment = byProcess.getOrDefault(seen.identity(), observer.environment());
    if (!environment.equals(observer.environment())) {
      throw new Violation(
          "S12: %s of %s sees %s of %s"
              .formatted(observer.id(), observer.environment(), seen, environment));
    }
  }
}
