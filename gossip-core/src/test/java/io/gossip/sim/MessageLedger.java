package io.gossip.sim;

import io.gossip.message.MissedMessages;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Everything that was published in a world, and the rules for messages. M1: no message arrives
 * twice or out of its publisher's order. M2: a process has each message of its lifetime or has
 * reported that it missed some, and reports none without cause. M3, M5 and M6 are in {@link
 * MessageLoad} and {@link Bounds}.
 */
final class MessageLedger {

  /** Two simulated clocks differ by at most one part in this number. */
  private static final int DRIFT = 9;

  /** The messages that one generation of a process has published. */
  static final class Series {
    final SimNode publisher;
    final long generation;
    final List<Sent> messages = new ArrayList<>();

    Series(SimNode publisher, long generation) {
      this.publisher = publisher;
      this.generation = generation;
    }
  }

  /** A message, with its index in its series and the true time. */
  record Sent(Series series, int index, long at) {
    @Override
    public String toString() {
      return "message " + (index + 1) + " of " + series.publisher + " at " + Duration.ofNanos(at);
    }
  }

  private final List<Sent> all = new ArrayList<>();
  private boolean clocksDrift;

  /** Records a message, and returns the number by which it is recognised. */
  int add(Series series, long now) {
    Sent sent = new Sent(series, series.messages.size(), now);
    series.messages.add(sent);
    all.add(sent);
    return all.size() - 1;
  }

  void clocksDrift() {
    clocksDrift = true;
  }

  /** Checks a message that a process is about to get. */
  void checkArrival(SimMessages receiver, int number, long now) {
    if (number < 0 || number >= all.size()) {
      throw new Violation("M1: " + receiver + " gets a message that no process has published");
    }
    Sent sent = all.get(number);
    int next = receiver.next.getOrDefault(sent.series, 0);
    if (sent.index < next) {
      throw new Violation("M1: " + receiver + " gets " + sent + " after message " + next);
    }
    String lack =
        sent.index > next
            ? unreported(receiver, sent.series.messages.get(sent.index - 1), now)
            : null;
    if (lack != null) {
      throw new Violation("M2: " + lack);
    }
    receiver.next.put(sent.series, sent.index + 1);
  }

  /** Checks that a process that reports missed messages lacks some. */
  void checkCause(SimMessages receiver, MissedMessages missed) {
    boolean hasCause =
        missed.reason() == MissedMessages.Reason.AWAY
            || missed.reason() == MissedMessages.Reason.MEMBER_LOST
            || all.stream()
                .anyMatch(sent ->
                    sent.index >= receiver.next.getOrDefault(sent.series, 0)
                        && (missed.publisher() == null
                            || sent.series.publisher.id().equals(missed.publisher())));
    if (!hasCause) {
      throw new Violation("M2: " + receiver + " lacks nothing, but reports " + missed);
    }
  }

  /**
   * Returns a message that one of these processes has, and that a listener among them has neither
   * got nor reported; {@code null} if there is none.
   */
  @Nullable String findLack(List<SimMessages> processes, long now) {
    Map<Series, Integer> newest = new LinkedHashMap<>();
    processes.forEach(
        each -> each.next.forEach((series, next) -> newest.merge(series, next, Math::max)));
    return processes.stream()
        .filter(SimMessages::listens)
        .flatMap(listener ->
            newest.entrySet().stream()
                .filter(each -> listener.next.getOrDefault(each.getKey(), 0) < each.getValue())
                .map(each ->
                    unreported(listener, each.getKey().messages.get(each.getValue() - 1), now)))
        .filter(Objects::nonNull)
        .findFirst()
        .orElse(null);
  }

  private @Nullable String unreported(SimMessages receiver, Sent lacking, long now) {
    long doubt = clocksDrift ? (now - receiver.startedAt) / DRIFT : 0;
    return lacking.at > receiver.startedAt + doubt
            && !receiver.hasReportedSince(lacking.at, lacking.series.publisher.id())
        ? receiver + " lacks " + lacking + " and has not said so"
        : null;
  }
}
