package io.gossip.samples.chaos;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Five {@link MessagingInstance}s and what they report. The last one has a host of its own. */
final class MessagingGroup implements AutoCloseable {

  static final int SIZE = 5;
  static final int FAR = SIZE - 1;
  private static final int FIRST_PORT = 7946;

  record Report(int by, String kind, long time, String subject) {}

  private final List<Worker> workers = new ArrayList<>();
  private final Queue<Report> reports = new ConcurrentLinkedQueue<>();
  private final AtomicLongArray held = new AtomicLongArray(SIZE);

  /** Starts the instances, and waits until each knows all. */
  void start(NamespacePair network, boolean quiet) {
    for (int index = 0; index < SIZE; index++) {
      int member = index;
      List<String> args =
          List.of(
              "" + index,
              index == FAR ? NamespacePair.FAR_HOST : NamespacePair.NEAR_HOST,
              "" + (FIRST_PORT + index),
              NamespacePair.NEAR_HOST + ":" + FIRST_PORT);
      workers.add(
          new Worker(
              MessagingInstance.name(index),
              network.prefix(index == FAR),
              MessagingInstance.class,
              args,
              quiet,
              words -> read(member, words)));
    }
    awaitContact();
  }

  void awaitContact() {
    Wait.until(
        "each member knows all",
        () -> {
          ProcessGroup.pause(50);
          return Worker.askAll(workers, "members").stream().allMatch(List.of("" + SIZE)::equals);
        });
  }

  void publish(int member, int perSecond) {
    workers.get(member).ask("publish " + perSecond);
  }

  void keepBusy(int threads) {
    Worker.askAll(workers, "busy " + threads);
  }

  /** Ends the messages of a member, and returns their number. */
  long stopPublishing(int member) {
    return Long.parseLong(workers.get(member).ask("stop").get(0));
  }

  Child child(int member) {
    return workers.get(member).child();
  }

  List<Integer> living() {
    return IntStream.range(0, SIZE).filter(member -> child(member).isAlive()).boxed().toList();
  }

  /** Returns the highest number for which a member has reported that {@code held()} completed. */
  long held(int member) {
    return held.get(member);
  }

  Receipts.Summary receipts(int listener, int publisher, long published) {
    return Receipts.Summary.parse(
        workers.get(listener).ask("receipts " + publisher + " " + published));
  }

  Stream<Report> reports(String... kinds) {
    return reports.stream().filter(report -> Arrays.asList(kinds).contains(report.kind));
  }

  /** Returns how many missed events there were for each reason. */
  Map<String, Integer> missedEvents() {
    Map<String, Integer> counts = new TreeMap<>();
    reports(MessagingInstance.MISSED)
        .forEach(report -> counts.merge(report.subject, 1, Integer::sum));
    return counts;
  }

  private void read(int member, List<String> words) {
    long number = Long.parseLong(words.get(1));
    if (words.get(0).equals(NumberedPublisher.HELD)) {
      held.accumulateAndGet(member, number, Math::max);
    } else {
      reports.add(new Report(member, words.get(0), number, words.get(2)));
    }
  }

  @Override
  public void close() {
    Worker.killAll(workers);
  }
}
