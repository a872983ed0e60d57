package io.gossip.samples.eureka;

import static io.gossip.samples.eureka.Processes.answers;
import static io.gossip.samples.eureka.Processes.await;
import static io.gossip.samples.eureka.Processes.end;
import static io.gossip.samples.eureka.Processes.pause;
import static io.gossip.samples.eureka.Processes.setOutOfService;
import static io.gossip.samples.eureka.Processes.start;

import io.gossip.samples.chaos.Child;
import io.gossip.samples.chaos.FreePorts;
import io.gossip.samples.eureka.CallCounts.Caller;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Moves a service and its callers from Eureka to gossip, with the default timings of both, while it
 * is called 50 times a second. Takes about a quarter of an hour. The exit status is 1 if more calls
 * failed than allowed.
 */
public final class Move {

  private static final int INSTANCES = 3;
  private static final double RATE = 25; // for each of two readers

  /**
   * Time until all callers know a change: Eureka's server caches for 30 s, its clients ask every 30
   * s, and the load balancer caches for 35 s.
   */
  private static final int UNTIL_ALL_KNOW_SECONDS = 95;

  /**
   * The instance with a long drain time. It waits for callers that use only Eureka, and deregisters
   * from Eureka by itself.
   */
  private static final int SLOWLY_DRAINED = 2;

  /** The registries in which an application is listed and finds others. */
  private enum By {
    EUREKA,
    BOTH,
    GOSSIP
  }

  private final CallCounts counts = new CallCounts();
  private final List<Integer> ports = FreePorts.find(2 * (INSTANCES + 2) + 1);
  private final String eureka = "http://localhost:" + ports.get(ports.size() - 1) + "/eureka/";
  private final Child[] books = new Child[INSTANCES];
  private final Child[] readers = new Child[2];
  private final Map<Integer, Integer> known = new ConcurrentHashMap<>();

  private Move() {}

  /** Runs the whole move. With the argument {@code outside}, it runs {@link MoveWithOutsiders}. */
  public static void main(String[] args) {
    boolean isWithinLimits =
        List.of(args).contains("outside") ? new MoveWithOutsiders().run() : new Move().run();
    System.exit(isWithinLimits ? 0 : 1);
  }

  private boolean run() {
    System.out.println(
        "Eureka, "
            + INSTANCES
            + " instances and two callers start, which takes some time with Eureka");
    Child registry =
        start(
            "eureka",
            Registry.class,
            false,
            List.of(
                "--server.port=" + ports.get(ports.size() - 1),
                "--eureka.instance.hostname=localhost",
                "--eureka.client.service-url.defaultZone=" + eureka),
            line -> {});
    await(() -> answers(eureka + "apps"), "Eureka");
    for (int i = 0; i < INSTANCES; i++) {
      startBooks(i, By.EUREKA);
    }
    startReader(0, By.BOTH); // the first application with the starter
    startReader(1, By.EUREKA);
    awaitAllKnown();
    pause(UNTIL_ALL_KNOW_SECONDS);

    kill("kill -9 while all instances are in Eureka only", 0, By.EUREKA);
    counts.begin("1. The starter beside Eureka, one instance after the other", 0);
    for (int i = 0; i < INSTANCES; i++) {
      drain(i);
      restart(i, By.BOTH);
      if (i == 0) {
        pause(UNTIL_ALL_KNOW_SECONDS);
        kill("kill -9 of the only instance that is in both", 0, By.BOTH);
        kill("kill -9 of one in Eureka only, beside it", 1, By.EUREKA);
        counts.begin("1. continued", 0);
      }
    }
    pause(UNTIL_ALL_KNOW_SECONDS);
    counts.begin("an instance with the starter ends, with a drain-delay of 95 s", 0);
    restart(SLOWLY_DRAINED, By.BOTH);
    end(readers[1]);
    known.remove(1);
    kill("kill -9 while all are in both", 0, By.BOTH);

    counts.begin("2. Eureka's client off, one after the other", 0);
    startReader(1, By.GOSSIP);
    for (int i = 0; i < INSTANCES; i++) {
      restart(i, By.GOSSIP);
      awaitAllKnown();
      if (i == 0) {
        kill("kill -9 of one in both, beside one in gossip only", 1, By.BOTH);
        counts.begin("2. continued", 0);
      }
    }
    end(readers[0]);
    startReader(0, By.GOSSIP);
    awaitAllKnown();

    counts.begin("3. Eureka's server off", 0);
    registry.kill();
    pause(30);
    kill("kill -9 without Eureka", 0, By.GOSSIP);
    return counts.print();
  }

  /** Kills an instance, and starts it again with the same settings. */
  private void kill(String title, int instance, By by) {
    counts.begin(title, 2);
    books[instance].kill();
    pause(10);
    startBooks(instance, by);
    await(() -> answers(url(instance, "/books")), "books-" + instance);
    awaitAllKnown();
    pause(5);
  }

  /**
   * Sets an instance out of service in Eureka, and waits until callers that use only Eureka know
   * it.
   */
  private void drain(int instance) {
    setOutOfService(eureka + "apps/BOOKS/books-" + instance);
    pause(UNTIL_ALL_KNOW_SECONDS);
  }

  private void restart(int instance, By by) {
    end(books[instance]);
    startBooks(instance, by);
    await(() -> answers(url(instance, "/books")), "books-" + instance);
  }

  private void startBooks(int instance, By by) {
    List<String> args = new ArrayList<>(args("books-" + instance, instance, by));
    args.add("--server.port=" + ports.get(instance));
    if (instance == SLOWLY_DRAINED && by == By.BOTH) {
      args.add("--gossip.shutdown.drain-delay=" + UNTIL_ALL_KNOW_SECONDS + "s");
    }
    books[instance] = start("books-" + instance, Books.class, by != By.EUREKA, args, line -> {});
  }

  private void startReader(int reader, By by) {
    List<String> args = new ArrayList<>(args("reader-" + reader, INSTANCES + reader, by));
    args.add("--rate=" + RATE);
    Caller caller = by == By.EUREKA ? Caller.WITHOUT : Caller.WITH;
    known.put(reader, 0);
    readers[reader] =
        start(
            "reader-" + reader,
            Reader.class,
            by != By.EUREKA,
            args,
            line -> {
              if (line.startsWith("knows ")) {
                known.put(reader, Integer.parseInt(line.split(" ", 3)[1]));
              }
              counts.count(caller, line);
            });
  }

  private List<String> args(String name, int process, By by) {
    List<String> args = new ArrayList<>();
    args.add("--eureka.client.enabled=" + (by != By.GOSSIP));
    args.add("--eureka.client.service-url.defaultZone=" + eureka);
    args.add("--eureka.instance.hostname=localhost");
    args.add("--eureka.instance.instance-id=" + name);
    if (by != By.EUREKA) {
      int first = INSTANCES + 2;
      args.add("--gossip.cluster-name=books");
      args.add("--gossip.node-id=" + name);
      args.add("--gossip.bind.host=127.0.0.1");
      args.add("--gossip.bind.port=" + ports.get(first + process));
      args.add(
          "--gossip.seeds=127.0.0.1:"
              + ports.get(first)
              + ",127.0.0.1:"
              + ports.get(first + INSTANCES));
    }
    return args;
  }

  private String url(int instance, String path) {
    return "http://127.0.0.1:" + ports.get(instance) + path;
  }

  private void awaitAllKnown() {
    await(
        () -> known.values().stream().allMatch(count -> count == INSTANCES),
        "all callers to know all instances");
  }
}
