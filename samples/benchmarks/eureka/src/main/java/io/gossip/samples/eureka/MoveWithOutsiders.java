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
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Replaces Eureka's server by a member, beside two applications that never take the starter. All
 * timings are the defaults, and there are 50 calls a second.
 */
final class MoveWithOutsiders {
  /** Eureka's clients ask every 30 s, and their load balancer caches for 35 s. */
  private static final int UNTIL_CLIENTS_KNOW_SECONDS = 70;

  private static final List<String> PROCESSES =
      List.of("books-0", "books-1", "reviews-0", "reviews-1", "reader", "registry");

  private final String reviewsPath = ClassPath.ofReviews();
  private final CallCounts counts = new CallCounts();
  private final List<Integer> ports = FreePorts.find(2 * PROCESSES.size());
  private final String eureka = "http://localhost:" + port("registry") + "/eureka/";
  private final Set<String> knowBoth = ConcurrentHashMap.newKeySet();

  /** Returns whether no call has failed. */
  boolean run() {
    Child server = start("eureka", Registry.class, false, args("registry"), line -> {});
    await(() -> answers(eureka + "apps"), "Eureka");
    List<Child> books = List.of(startBooks("books-0", true), startBooks("books-1", true));
    Child reader = startReader(true);
    Child reviews = startReviews("reviews-0");
    startReviews("reviews-1");
    await(() -> knowBoth.size() == 5, "all callers to know all instances");

    counts.begin("All are in Eureka, and those that can have the starter", 0);
    pause(35);

    counts.begin("Eureka's server stops, and a member takes its address", 0);
    end(server);
    start(
        "registry",
        Books.class,
        true,
        memberArgs(
            "registry",
            false,
            "--gossip.eureka.port=" + port("registry"),
            "--spring.application.name=registry",
            "--spring.main.web-application-type=none",
            "--spring.main.keep-alive=true"),
        line -> {});
    await(() -> answers(eureka + "apps"), "the member's list");
    pause(UNTIL_CLIENTS_KNOW_SECONDS);

    counts.begin("The members switch Eureka's client off, one after the other", 0);
    end(reader);
    startReader(false);
    for (int i = 0; i < books.size(); i++) {
      end(books.get(i));
      startBooks("books-" + i, false);
    }

    counts.begin("An outside instance is set out of service, and restarts", 0);
    setOutOfService(eureka + "apps/REVIEWS/reviews-0");
    pause(UNTIL_CLIENTS_KNOW_SECONDS);
    end(reviews);
    startReviews("reviews-0");
    pause(UNTIL_CLIENTS_KNOW_SECONDS);
    return counts.print() && !counts.hasFailed(Caller.WITHOUT);
  }

  private Child startBooks(String name, boolean hasClient) {
    Child books =
        start(
            name,
            Books.class,
            true,
            memberArgs(
                name,
                hasClient,
                "--gossip.shutdown.drain-delay=" + UNTIL_CLIENTS_KNOW_SECONDS + "s"),
            line -> {});
    await(() -> answers("http://127.0.0.1:" + port(name) + "/books"), name);
    pause(3); // until it is ready
    return books;
  }

  private Child startReader(boolean hasClient) {
    return start(
        "reader",
        Reader.class,
        true,
        memberArgs("reader", hasClient, "--rate=20", "--calls=reviews"),
        line -> read("reader", Caller.WITH, line));
  }

  private Child startReviews(String name) {
    return Child.start(
        name,
        List.of(),
        reviewsPath,
        Reviews.class,
        args(name),
        false,
        words -> read(name, Caller.WITHOUT, String.join(" ", words).substring(1)));
  }

  private void read(String name, Caller caller, String line) {
    if (line.startsWith("knows 2 ")) {
      knowBoth.add(name + " " + line);
    }
    counts.count(caller, line);
  }

  private List<String> memberArgs(String name, boolean hasClient, String... more) {
    List<String> args = new ArrayList<>(args(name));
    args.add("--eureka.client.enabled=" + hasClient);
    args.add("--gossip.bind.host=127.0.0.1");
    args.add("--gossip.bind.port=" + gossipPort(name));
    args.add(
        "--gossip.seeds=127.0.0.1:"
            + gossipPort("books-0")
            + ",127.0.0.1:"
            + gossipPort("books-1"));
    args.addAll(List.of(more));
    return args;
  }

  private List<String> args(String name) {
    return List.of(
        "--logging.level.com.netflix=off", // it complains while there is no server
        "--server.port=" + port(name),
        "--eureka.client.service-url.defaultZone=" + eureka,
        "--eureka.instance.hostname=localhost",
        "--eureka.instance.instance-id=" + name);
  }

  private int port(String name) {
    return ports.get(PROCESSES.indexOf(name));
  }

  private int gossipPort(String name) {
    return ports.get(PROCESSES.size() + PROCESSES.indexOf(name));
  }
}
