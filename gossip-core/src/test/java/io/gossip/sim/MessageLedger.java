package io.gossip.sim;

import io.gossip.message.MissedMessages;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Everything that was published in a world, and the rules for messages. M1: no message arrives
 * twice or out of its publisher's order. M2: a process has each message of its lifetime or has
 * reported that it missed some, and reports none without cause. M3: without faults all journals
 * become equal. M4: equal roots mean equal journals. M5 and M6 are in {@link MessageLoad} and
 * {@link Bounds}.
 */
final class MessageLedger {

  /** Two simulated clocks differ by at most one part in so many. */
  private static final int DRIFT = 9;

  /** The messages that one generation of a process has published. */
  static final class Series {
    final SimNode publisher;
    final long generation;
    final List<Sent> messages = new ArrayList<>();

    Series(SimNode publisher) {
      this.publisher = publisher;
      this.generation = publisher.self().generation();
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
    if (sent.index > next) {
      checkReported(receiver, sent.series.messages.get(sent.index - 1), now);
    }
    receiver.next.put(sent.series, sent.index + 1);
  }

  /** Checks that a process that reports missed messages lacks some. */
  void checkCause(SimMessages receiver, MissedMessages missed) {
    boolean hasCause =
        missed.reason() == MissedMessages.Reason.AWAY
            || all.stream()
                .anyMatch(sent ->
                    sent.index >= receiver.next.getOrDefault(sent.series, 0)
                        && (missed.publisher() == null
                            || sent.series.publisher.id().equals(missed.publisher())));
    if (!hasCause) {
      throw new Violation("M2: " + receiver + " lacks nothing, but reports " + missed);
    }
  }

  /** Checks that each of these processes has what any of them has, or has said that it has not. */
  void checkComplete(List<SimMessages> receivers, long now) {
    Map<Series, Integer> newest = new LinkedHashMap<>();
    receivers.forEach(
        each -> each.next.forEach((series, next) -> newest.merge(series, next, Math::max)));
    for (SimMessages receiver : receivers) {
      newest.forEach((series, next) -> {
        if (receiver.next.getOrDefault(series, 0) < next) {
          checkReported(receiver, series.messages.get(next - 1), now);
        }
      });
    }
  }

  private void checkReported(SimMessages receiver, Sent lacking, long now) {
    long doubt = clocksDrift ? (now - receiver.startedAt) / DRIFT : 0;
    if (lacking.at > receiver.startedAt + doubt
        && !receiver.hasReportedSince(lacking.at, lacking.series.publisher.id())) {
      throw new Violation("M2: " + receiver + " lacks " + lacking + " and has not said so");
    }
  }

  /** Returns whether all have the same root, and checks that equal roots mean equal journals. */
  static boolean agree(List<SimMessages> processes) {
    Map<Long, SimMessages> byRoot = new LinkedHashMap<>();
    processes.forEach(each -> byRoot.putIfAbsent(each.root(), each));
    if (byRoot.size() > 1) {
      return false;
    }
    for (SimMessages each : processes) {
      if (!each.versions().equals(processes.get(0).versions())) {
        throw new Violation(
            "M4: " + each + " has the root of " + processes.get(0) + ", but other journals");
      }
    }
    return true;
  }
}
