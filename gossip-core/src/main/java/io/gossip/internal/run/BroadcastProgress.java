package io.gossip.internal.run;

import io.gossip.membership.Membership;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;

/**
 * The progress of an announcement that a node sends to the other members. It begins at most once,
 * and ends at most once.
 */
public final class BroadcastProgress {

  /**
   * The result of an announcement.
   *
   * @param members other active members when it began
   * @param informed how many of them confirmed it
   * @param took time from its begin to its end
   */
  public record Result(int members, int informed, Duration took) {}

  private final CompletableFuture<Result> result = new CompletableFuture<>();
  private boolean begun;
  private long begunAt;
  private int members;

  BroadcastProgress() {}

  CompletableFuture<Result> result() {
    return result;
  }

  /** Begins the announcement. Returns {@code false} if it had begun already. */
  boolean begin(long now, Membership view) {
    if (begun) {
      return false;
    }
    begun = true;
    begunAt = now;
    members = Math.max(0, view.members().size() - 1);
    return true;
  }

  void end(long now, int informed) {
    if (!result.isDone()) {
      long took = begun ? now - begunAt : 0;
      result.complete(
          new Result(members, Math.min(members, informed), Duration.ofNanos(Math.max(0, took))));
    }
  }
}
