package io.gossip.addon.registry.protocol;

import io.gossip.swim.StreamEnd;
import io.gossip.swim.extension.ExtensionHost;
import io.gossip.swim.kernel.Streams;
import io.gossip.swim.view.Peer;
import io.gossip.wire.LeaseSums;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * A stream on which this node sends one member the leases that it lacks. Each frame waits for the
 * answer to the one before, so a slow member costs only a set of keys.
 */
final class LeaseLink implements Streams.Owner {
  /** Keeps a link below the frames that a stream may bring in a second. */
  private static final long FRAME_NANOS = 8_000_000L;

  /** A member that has just joined may not know this node yet. */
  private static final long FIRST_RETRY_NANOS = 50_000_000L;

  private static final int MOST_DOUBLINGS = 7;
  private static final int ANSWER_SECONDS = 5;
  private static final int COMPARE_SECONDS = 10;

  final Peer member;
  private final ExtensionHost host;
  private final LeaseTable table;
  private final Set<String> unsent = new LinkedHashSet<>();
  private List<LeaseRow> unanswered = List.of();
  private long stream; // 0 for none
  private boolean isWaiting;
  private long notBefore = Long.MIN_VALUE;
  private boolean hasEnded;
  private boolean isCompared;
  private boolean hasSentAll;
  private long askedAt;
  private long comparedAt;
  private int failures;

  LeaseLink(ExtensionHost host, LeaseTable table, Peer member) {
    this.host = host;
    this.table = table;
    this.member = member;
  }

  /** What finds no room here is found by a comparison. */
  void offer(String key) {
    if (unsent.size() < 2 * LeaseTable.MOST_LEASES) {
      unsent.add(key);
    }
  }

  /** Connects, or sends the next frame, if that is due. */
  void proceed(long now) {
    if (isWaiting && table.second() - askedAt > ANSWER_SECONDS) {
      host.kernel().streams.close(stream);
      closed(now, stream, StreamEnd.FAILED);
    }
    if (isWaiting || now < notBefore || hasEnded) {
      return;
    }
    if (stream == 0) {
      awaitAnswer();
      stream = host.kernel().streams.next(this);
      host.kernel().streams.connect(stream, member.address());
    } else if (!unsent.isEmpty() || (!hasSentAll && table.heldSeconds() > 0)) {
      send(now, takeUnsent(), List.of());
    } else if (table.second() - comparedAt >= COMPARE_SECONDS) {
      compare(now);
    }
  }

  /** The first frame has no lease: another process may have the address by now. */
  @Override
  public void connected(long now, long opened) {
    compare(now);
  }

  /** Handles the end of an answer, and returns the leases that it confirms. */
  List<LeaseRow> answered(long now, LeaseSums answer) {
    if (!answer.sums().isEmpty()) {
      table.differingFrom(answer.sums()).forEach(this::offer);
    }
    List<LeaseRow> confirmed = unanswered;
    unanswered = List.of();
    isWaiting = false;
    isCompared = true;
    if (unsent.isEmpty()) {
      failures = 0;
    }
    proceed(now);
    return confirmed;
  }

  @Override
  public void closed(long now, long ended, StreamEnd end) {
    unanswered.forEach(row -> offer(row.key()));
    unanswered = List.of();
    stream = 0;
    isWaiting = false;
    isCompared = false;
    pauseUntil(now + (FIRST_RETRY_NANOS << failures));
    failures = Math.min(failures + 1, MOST_DOUBLINGS);
  }

  void end() {
    hasEnded = true;
    if (stream != 0) {
      host.kernel().streams.close(stream);
    }
  }

  boolean awaitsAnswerOn(long asked) {
    return stream == asked && isWaiting;
  }

  /** Returns whether the member may not get the leases, and so may not pass them on. */
  boolean isFailing() {
    return failures > 0 || (isWaiting && table.second() - askedAt > 1);
  }

  private LeaseFrame takeUnsent() {
    LeaseFrame frame = new LeaseFrame();
    for (Iterator<String> keys = unsent.iterator(); keys.hasNext(); keys.remove()) {
      LeaseRow row = table.find(keys.next());
      if (row != null && !frame.add(row)) {
        break;
      }
    }
    return frame;
  }

  private void compare(long now) {
    comparedAt = table.second();
    send(now, new LeaseFrame(), table.sums(1));
  }

  private void send(long now, LeaseFrame frame, List<Long> sums) {
    int heldSeconds = isCompared && unsent.isEmpty() ? table.heldSeconds() : 0;
    hasSentAll = heldSeconds > 0;
    unanswered = frame.rows;
    awaitAnswer();
    pauseUntil(now + FRAME_NANOS);
    host.kernel()
        .outbox
        .frameOutsideCap(stream, frame.endingWith(new LeaseSums(heldSeconds, sums)));
  }

  private void awaitAnswer() {
    isWaiting = true;
    askedAt = table.second();
  }

  private void pauseUntil(long due) {
    notBefore = due;
    host.kernel().timers.whileMember(due, this::proceed);
  }
}
