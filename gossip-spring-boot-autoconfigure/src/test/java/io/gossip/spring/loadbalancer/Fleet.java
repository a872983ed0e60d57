package io.gossip.spring.loadbalancer;

import io.gossip.membership.Member;
import io.gossip.membership.Membership;
import io.gossip.spring.discovery.ServiceInstances;
import io.gossip.spring.loadbalancer.calls.Call;
import io.gossip.spring.loadbalancer.calls.CallLabel;
import io.gossip.spring.loadbalancer.calls.CallRules;
import io.gossip.spring.loadbalancer.calls.CallTable;
import io.gossip.spring.loadbalancer.calls.LeastBusy;
import io.gossip.spring.loadbalancer.calls.Rules;
import io.gossip.spring.loadbalancer.calls.ServiceCalls;
import io.gossip.spring.loadbalancer.calls.Standing;
import io.gossip.spring.service.GossipServices;
import io.gossip.spring.service.Members;
import io.gossip.spring.service.Shares;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.PriorityQueue;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.loadbalancer.DefaultRequest;
import org.springframework.cloud.client.loadbalancer.Request;
import org.springframework.cloud.loadbalancer.config.LoadBalancerZoneConfig;
import org.springframework.cloud.loadbalancer.core.DelegatingServiceInstanceListSupplier;
import org.springframework.cloud.loadbalancer.core.RetryAwareServiceInstanceListSupplier;
import org.springframework.cloud.loadbalancer.core.ServiceInstanceListSupplier;
import org.springframework.cloud.loadbalancer.support.ServiceInstanceListSuppliers;
import org.springframework.cloud.loadbalancer.support.SimpleObjectProvider;
import reactor.core.publisher.Flux;

/**
 * One caller and the instances of stock in virtual time, with the real list, balancer and records.
 */
final class Fleet {

  /**
   * What an instance does with a call: it ends like this after this time.
   *
   * @param breakMillis how much later the body breaks off; negative if it does not
   */
  record Reply(Call.End end, double millis, double breakMillis) {
    static final Reply QUICK = new Reply(Call.End.ANSWERED, 10);
    static final Reply ERROR = new Reply(Call.End.FAILED, 2);
    static final Reply NOT_FOUND = new Reply(Call.End.REJECTED, 2);
    static final Reply REFUSAL = new Reply(Call.End.REFUSED, 0.1);
    static final Reply NONE = after(1e9);

    Reply(Call.End end, double millis) {
      this(end, millis, -1);
    }

    static Reply breakingAfter(double millis) {
      return new Reply(Call.End.ANSWERED, 5, millis);
    }

    static Reply after(double millis) {
      return new Reply(Call.End.ANSWERED, millis);
    }
  }

  /**
   * A request of the application.
   *
   * @param reply what a sound instance does with it
   * @param session the instance that it asks for, if any
   */
  record Order(Reply reply, @Nullable String session) {
    static final Order PLAIN = new Order(Reply.QUICK, null);
  }

  /** An instance, and the calls that it has had since the last run began. */
  final class Server {
    final Member member;
    Function<Order, Reply> replies = Order::reply;
    int calls;
    int underWay;
    private long freeAt;

    private Server(Member member) {
      this.member = member;
    }

    void always(Reply reply) {
      replies = order -> reply;
    }

    /** Returns the reply of a server with one thread, for which a call waits in a queue. */
    Reply inOneThread(double millis) {
      freeAt = Math.max(freeAt, elapsed) + (long) (millis * 1e6);
      return Reply.after((double) (freeAt - elapsed) / 1e6);
    }

    String id() {
      return member.id().value();
    }

    @Nullable Standing standing() {
      return service.standings().get(member.identity());
    }
  }

  private record Event(long at, Runnable action) {}

  final SplittableRandom random;
  final List<Server> servers = new ArrayList<>();
  final CallTable table;
  final ServiceCalls service;
  final InstanceChoices choices;
  Shares shares = Shares.NONE;
  Duration timeOut = Duration.ofSeconds(2);
  Call.End endOfTimeOut = Call.End.BROKEN;
  IntFunction<Order> orders = number -> Order.PLAIN;

  /** Counted since the last run began. */
  int calls;

  int failed;
  int movedSessions;

  /** The calls that began while an instance was avoided, or was confirmed to fail. */
  int whileAvoiding;

  int whileBlaming;

  private final Map<String, Server> byId = new HashMap<>();
  private final PriorityQueue<Event> events =
      new PriorityQueue<>(Comparator.comparingLong(Event::at));
  private final List<Member> members = new ArrayList<>();
  private Membership view = Members.view(Members.member("self", Map.of()));
  private GossipLoadBalancer balancer;
  private long elapsed;

  Fleet(long seed, int instances) {
    this(seed, instances, Rules.DEFAULT);
  }

  Fleet(long seed, int instances, CallRules rules) {
    random = new SplittableRandom(seed);
    // The clock may overflow. Its start seeds the turns.
    long start = Long.MAX_VALUE - 1_000_000_000 - 1000 * (seed - 1);
    table = new CallTable(rules, () -> start + elapsed);
    service = table.of("stock");
    GossipServices services = new GossipServices(() -> view, true);
    choices =
        new InstanceChoices(
            services,
            new ServiceInstances(services),
            table,
            null,
            true,
            service -> null,
            service -> shares);
    balancer =
        balancer(
            new GossipServiceInstanceListSupplier(
                new EmptySupplier("stock"), choices, Sessions::new, null),
            null);
    for (int i = 0; i < instances; i++) {
      add("near");
    }
  }

  /** Plays a scenario with several seeds; more with {@code -Dcalls.seeds}. */
  static void play(int instances, Consumer<Fleet> scenario) {
    for (int seed = 1; seed <= Integer.getInteger("calls.seeds", 3); seed++) {
      try {
        scenario.accept(new Fleet(seed, instances));
      } catch (AssertionError e) {
        throw new AssertionError("seed " + seed + ": " + e.getMessage(), e);
      }
    }
  }

  void preferZone() {
    balancer = balancer(list(new ZonePreference(new LoadBalancerZoneConfig("near"))), null);
  }

  /** Selects only the other instances from now on, as a version or a weight may. */
  void leaveOut(Server server) {
    ServiceInstance[] others =
        members.stream()
            .filter(each -> !each.equals(server.member))
            .map(Stock::instance)
            .toArray(ServiceInstance[]::new);
    balancer = balancer(ServiceInstanceListSuppliers.from("stock", others), null);
  }

  void leastBusyFirst() {
    balancer = balancer(list(null), new LeastBusy(id -> Double.NaN, random::nextInt));
  }

  Server add(String zone) {
    return add("meta.zone", zone);
  }

  Server add(String key, String value) {
    int number = byId.size();
    Member member = Members.with(Members.serving("s" + number, "stock", 81 + number), key, value);
    Server server = new Server(member);
    byId.put(server.id(), server);
    enter(server);
    return server;
  }

  /** Lets a new process with another id take the address of this one. */
  Server replace(Server old) {
    remove(old);
    int port = Stock.instance(old.member).getPort();
    Server server = new Server(Members.serving("s" + byId.size(), "stock", port));
    byId.put(server.id(), server);
    enter(server);
    return server;
  }

  void enter(Server server) {
    servers.add(server);
    members.add(server.member);
    view = Members.view(view.self(), members.toArray(Member[]::new));
  }

  void remove(Server server) {
    servers.remove(server);
    members.remove(server.member);
    view = Members.view(view.self(), members.toArray(Member[]::new));
  }

  Server first() {
    return servers.get(0);
  }

  double seconds() {
    return (double) elapsed / 1e9;
  }

  /** Makes the calls that a running application has behind it. */
  void warmUp() {
    steadily(20, 120);
  }

  /** Counts anew, makes calls at equal intervals, and waits until they have ended. */
  void steadily(double perSecond, int count) {
    run(count, () -> pass(Duration.ofNanos((long) (1e9 / perSecond))));
  }

  /** Does the same with calls at random moments. */
  void atRandom(double perSecond, int count) {
    run(count, () -> pass(Duration.ofNanos((long) (random.nextExponential() * 1e9 / perSecond))));
  }

  /** Does the same with workers that each make one call after the other. */
  void inWorkers(int workers, Duration time) {
    reset();
    for (int i = 0; i < workers; i++) {
      callUntil(elapsed + time.toNanos());
    }
    runUntil(Long.MAX_VALUE);
  }

  void pass(Duration time) {
    long end = elapsed + time.toNanos();
    runUntil(end);
    elapsed = end;
  }

  /** Returns the instance that the balancer chooses for a request. */
  ServiceInstance choose(Object context) {
    return Objects.requireNonNull(
        Objects.requireNonNull(balancer.choose(new DefaultRequest<>(context)).block()).getServer());
  }

  /** Adds the list with which Spring Cloud's retry leaves out the previous instance. */
  void retryElsewhere() {
    balancer = balancer(new RetryAwareServiceInstanceListSupplier(list(null)), null);
  }

  /** Does the same with a list that has the first instance nine times, as its weight may. */
  void retryAmongWeighted() {
    ServiceInstance[] repeated =
        Stream.concat(Collections.nCopies(8, first().member).stream(), members.stream())
            .map(Stock::instance)
            .toArray(ServiceInstance[]::new);
    balancer =
        balancer(
            new RetryAwareServiceInstanceListSupplier(
                ServiceInstanceListSuppliers.from("stock", repeated)),
            null);
  }

  /** Begins one call. */
  void call(Runnable then) {
    Order order = orders.apply(calls++);
    ServiceInstance instance = choose(order);
    Server server = Objects.requireNonNull(byId.get(instance.getInstanceId()));
    observe(order, server);
    Call call =
        service.begin(
            choices.of("stock").identities().callee(instance),
            new Object(),
            server.id().equals(order.session),
            CallLabel.NONE);
    Reply planned = server.replies.apply(order);
    Reply reply =
        planned.millis > (double) timeOut.toMillis()
            ? new Reply(endOfTimeOut, (double) timeOut.toMillis())
            : planned;
    Runnable ending =
        () -> {
          server.underWay--;
          failed += reply.end == Call.End.ANSWERED ? 0 : 1;
          service.end(call, reply.end, reply.end.name());
          then.run();
        };
    events.add(new Event(elapsed + (long) (reply.millis * 1e6), ending));
    if (reply.breakMillis >= 0) {
      Runnable breaking =
          () -> {
            failed++;
            service.breakBody(call, "broke off");
          };
      events.add(new Event(elapsed + (long) ((reply.millis + reply.breakMillis) * 1e6), breaking));
    }
  }

  private void observe(Order order, Server server) {
    server.calls++;
    server.underWay++;
    movedSessions += order.session == null || order.session.equals(server.id()) ? 0 : 1;
    if (!service.standings().isEmpty()) {
      whileAvoiding += service.standings().containsValue(Standing.QUARANTINED) ? 1 : 0;
      whileBlaming +=
          table.quarantined().values().stream().anyMatch(each -> each.failingFor() != null) ? 1 : 0;
    }
  }

  private ServiceInstanceListSupplier list(@Nullable ZonePreference zone) {
    return new GossipServiceInstanceListSupplier(new EmptySupplier("stock"), choices, null, zone);
  }

  private GossipLoadBalancer balancer(
      ServiceInstanceListSupplier list, @Nullable LeastBusy leastBusy) {
    return new GossipLoadBalancer(
        "stock", new SimpleObjectProvider<>(list), choices.of("stock"), leastBusy);
  }

  private void run(int count, Runnable pause) {
    reset();
    for (int i = 0; i < count; i++) {
      call(() -> {});
      pause.run();
    }
    runUntil(Long.MAX_VALUE);
  }

  private void reset() {
    calls = 0;
    failed = 0;
    movedSessions = 0;
    whileAvoiding = 0;
    whileBlaming = 0;
    servers.forEach(server -> server.calls = 0);
  }

  private void callUntil(long end) {
    if (elapsed < end) {
      call(() -> callUntil(end));
    }
  }

  private void runUntil(long end) {
    while (!events.isEmpty() && events.element().at <= end) {
      Event event = events.remove();
      elapsed = event.at;
      event.action.run();
    }
  }

  /** Selects the instance of a session if it is in the list, as Spring Cloud's list does. */
  private static final class Sessions extends DelegatingServiceInstanceListSupplier {

    Sessions(ServiceInstanceListSupplier list) {
      super(list);
    }

    @Override
    public Flux<List<ServiceInstance>> get() {
      return delegate.get();
    }

    @Override
    @SuppressWarnings("rawtypes") // as inherited
    public Flux<List<ServiceInstance>> get(Request request) {
      String session = ((Order) Objects.requireNonNull(request.getContext())).session;
      Predicate<ServiceInstance> isOfSession =
          each -> Objects.equals(session, each.getInstanceId());
      return session == null
          ? get()
          : get()
              .map(all ->
                  all.stream().anyMatch(isOfSession)
                      ? all.stream().filter(isOfSession).toList()
                      : all);
    }
  }
}
