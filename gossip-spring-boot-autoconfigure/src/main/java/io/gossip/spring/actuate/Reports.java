package io.gossip.spring.actuate;

import io.gossip.GossipNode;
import io.gossip.NodeReport;
import io.gossip.membership.NodeId;
import io.gossip.membership.TrailEntry;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The latest report of a node about itself. The node writes reports on the thread that does its
 * work, so health, meters and endpoint share one. Health and meters use a report for one second.
 * The endpoint uses it for 200 ms at most, and only while no later change is known.
 *
 * <p>A reader that comes while a report is written waits for that one. A node that does not answer
 * is asked no more often than one that does. A reader that is interrupted gets no new report, and
 * changes nothing for the others.
 */
public final class Reports {

  private static final Duration ANSWER_TIMEOUT = Duration.ofSeconds(2);
  private static final Duration MAX_AGE_RECENT = Duration.ofSeconds(1);
  private static final Duration MAX_AGE_CURRENT = Duration.ofMillis(200);

  private final BooleanSupplier running;
  private final Supplier<?> state;
  private final Supplier<CompletionStage<NodeReport>> report;
  private final Function<NodeId, CompletionStage<List<TrailEntry>>> trail;
  private final Duration answerTimeout;
  private final LongSupplier nanoTime;
  private final AtomicInteger otherChanges = new AtomicInteger();
  private @Nullable Taken last;

  /** Reads from this node. */
  public Reports(GossipNode node) {
    this(
        node::isRunning,
        () -> List.of(node.members().version(), node.phase()),
        node::report,
        node::trail,
        ANSWER_TIMEOUT,
        System::nanoTime);
  }

  /**
   * Reads from these sources.
   *
   * @param state equal to an earlier one only if no member and no phase has changed since
   */
  Reports(
      BooleanSupplier running,
      Supplier<?> state,
      Supplier<CompletionStage<NodeReport>> report,
      Function<NodeId, CompletionStage<List<TrailEntry>>> trail,
      Duration answerTimeout,
      LongSupplier nanoTime) {
    this.running = running;
    this.state = state;
    this.report = report;
    this.trail = trail;
    this.answerTimeout = answerTimeout;
    this.nanoTime = nanoTime;
  }

  /**
   * A report and when it was made.
   *
   * @param report {@code null} if the thread of the node did not answer in time
   * @param since the changes that were known when the report was requested
   */
  private record Taken(@Nullable NodeReport report, Instant at, long nanos, Since since) {}

  private record Since(Object state, int happened) {}

  /**
   * A report and when it was made.
   *
   * @param at when it was made
   */
  record Account(NodeReport report, Instant at) {}

  /**
   * Returns a report that is at most a second old, or the last one if the reader is interrupted.
   *
   * @return {@code null} if the node does not run, or its thread does not answer in time
   */
  public @Nullable NodeReport recent() {
    Taken taken = fetch(MAX_AGE_RECENT, false);
    return taken == null ? null : taken.report();
  }

  /** Returns a new report and does not keep it, so that other readers get none older for it. */
  public @Nullable NodeReport peek() {
    return awaitUnlessInterrupted(report.get());
  }

  /**
   * Returns a report that is at most 200 ms old, and not older than the last known change.
   *
   * @return {@code null} as for {@link #recent}
   */
  @Nullable Account current() {
    Taken taken = fetch(MAX_AGE_CURRENT, true);
    if (taken == null) {
      return null;
    }
    NodeReport answer = taken.report();
    return answer == null ? null : new Account(answer, taken.at());
  }

  /**
   * Notes a change that the view does not show. The next call of {@link #current} returns a new
   * report.
   */
  public void markOutdated() {
    otherChanges.incrementAndGet();
  }

  private synchronized @Nullable Taken fetch(Duration age, boolean exact) {
    if (!running.getAsBoolean()) {
      last = null;
      return null;
    }
    Since since = new Since(state.get(), otherChanges.get()); // read first, to miss no change
    Taken known = last;
    if (known != null
        && nanoTime.getAsLong() - known.nanos() <= age.toNanos()
        && (!exact || known.since().equals(since))) {
      return known;
    }
    try {
      NodeReport answer = await(report.get());
      // the time after the wait: else the next reader would wait as well
      last = new Taken(answer, Instant.now(), nanoTime.getAsLong(), since);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    return last;
  }

  /** Returns the evidence trail of a member; {@code null} as for {@link #recent}. */
  @Nullable List<TrailEntry> trail(NodeId id) {
    return awaitUnlessInterrupted(trail.apply(id));
  }

  private <T> @Nullable T awaitUnlessInterrupted(CompletionStage<T> answer) {
    try {
      return await(answer);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return null;
    }
  }

  private <T> @Nullable T await(CompletionStage<T> answer) throws InterruptedException {
    try {
      return answer.toCompletableFuture().get(answerTimeout.toMillis(), TimeUnit.MILLISECONDS);
    } catch (ExecutionException | TimeoutException e) {
      return null; // the node has stopped, or does not answer in time
    }
  }
}
