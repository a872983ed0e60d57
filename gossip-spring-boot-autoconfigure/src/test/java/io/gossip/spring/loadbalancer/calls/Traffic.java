package io.gossip.spring.loadbalancer.calls;

import io.gossip.membership.Identity;
import io.gossip.membership.NodeId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.PriorityQueue;
import java.util.SplittableRandom;
import java.util.function.DoubleSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * One caller and five instances in virtual time, with the real table and the choice of the least
 * busy.
 */
final class Traffic {

  /** An instance, and what it does with calls. */
  static final class Server {
    final Identity id;
    DoubleSupplier millis = () -> 10;
    Supplier<Call.@Nullable End> end = () -> Call.End.ANSWERED; // null is never reported
    double load = Double.NaN;
    double bodyMillis;
    int bodies;
    int mostBodies;
    int calls;

    Server(String name) {
      id = new Identity(new NodeId(name), 1);
    }
  }

  private record Event(long at, Runnable action) {}

  final SplittableRandom random;
  final List<Server> servers = new ArrayList<>();
  final CallTable table = new CallTable(Rules.withoutFeedback(Duration.ZERO), this::now);
  final ServiceCalls service = table.of("stock");

  private final Map<Identity, Server> byId = new LinkedHashMap<>();
  private final PriorityQueue<Event> events =
      new PriorityQueue<>(Comparator.comparingLong(Event::at));
  private final LeastBusy leastBusy;
  private long elapsed;
  private int calls;

  Traffic(long seed) {
    random = new SplittableRandom(seed);
    leastBusy = new LeastBusy(id -> server(id).load, random::nextInt);
    for (int i = 0; i < 5; i++) {
      add();
    }
  }

  Server add() {
    Server server = new Server("s" + byId.size());
    byId.put(server.id, server);
    servers.add(server);
    return server;
  }

  Server first() {
    return servers.get(0);
  }

  /** Counts anew, makes calls at random moments, and waits until they have ended. */
  void atRate(double perSecond, int count) {
    reset();
    for (int i = 0; i < count; i++) {
      call(() -> {});
      pass(Duration.ofNanos((long) (random.nextExponential() * 1e9 / perSecond)));
    }
    runUntil(Long.MAX_VALUE);
  }

  /** Does the same with threads that each make one call after the other. */
  void inThreads(int threads, int count) {
    reset();
    for (int i = 0; i < threads; i++) {
      callUpTo(count);
    }
    runUntil(Long.MAX_VALUE);
  }

  void pass(Duration time) {
    long end = elapsed + time.toNanos();
    runUntil(end);
    elapsed = end;
  }

  double share(Server server) {
    return (double) server.calls / calls;
  }

  Server choose() {
    return leastBusy.choose(service, servers, each -> each.id);
  }

  Call begin(Server server) {
    return service.begin(new Callee(server.id, "stock", "localhost", 80), new Object());
  }

  List<CalledInstance> described() {
    return table.called();
  }

  private void reset() {
    calls = 0;
    for (Server server : servers) {
      server.calls = 0;
    }
  }

  private void callUpTo(int count) {
    if (calls < count) {
      call(() -> callUpTo(count));
    }
  }

  private void call(Runnable then) {
    Server server = choose();
    calls++;
    server.calls++;
    Call call = begin(server);
    Call.End end = server.end.get();
    Runnable ending =
        () -> {
          if (end != null) {
            service.end(call, end, "");
          }
          if (server.bodyMillis > 0) {
            stream(server, call);
          }
          then.run();
        };
    events.add(new Event(elapsed + (long) (server.millis.getAsDouble() * 1e6), ending));
  }

  private void stream(Server server, Call call) {
    call.beginReading();
    server.mostBodies = Math.max(server.mostBodies, ++server.bodies);
    Runnable ending =
        () -> {
          server.bodies--;
          call.endReading();
        };
    events.add(new Event(elapsed + (long) (server.bodyMillis * 1e6), ending));
  }

  private void runUntil(long end) {
    while (!events.isEmpty() && events.element().at <= end) {
      Event event = events.remove();
      elapsed = event.at;
      event.action.run();
    }
  }

  private Server server(Identity id) {
    return Objects.requireNonNull(byId.get(id));
  }

  private long now() {
    return Long.MAX_VALUE - 1_000_000_000 + elapsed; // the time may overflow
  }
}
