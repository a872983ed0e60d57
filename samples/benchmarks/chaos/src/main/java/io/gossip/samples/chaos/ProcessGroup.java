package io.gossip.samples.chaos;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The processes of one run: instances and customers, all on loopback or in their own network
 * namespaces.
 */
final class ProcessGroup implements AutoCloseable {

  private static final int LONGEST_START_SECONDS = 120;
  private static final int LONGEST_END_SECONDS = 60;
  private static final long BETWEEN_RESTARTS_MILLIS = 500;
  private static final long CALM_MICROS = 200_000;
  private static final long WORK_MILLIS = 20;

  /** An instance that is called: its settings and its current process. */
  private final class Instance {
    private final String name;
    private final int gossipPort;
    private final List<String> prefix;
    private final List<String> settings;
    private Child child;

    Instance(String name, int gossipPort, List<String> prefix, List<String> settings) {
      this.name = name;
      this.gossipPort = gossipPort;
      this.prefix = prefix;
      this.settings = settings;
      this.child = start();
    }

    final Child start() {
      return Child.start(
          name,
          prefix,
          InventoryInstance.class,
          settings,
          options.quiet,
          line -> callLog.instance(name, line));
    }
  }

  private final Options options;
  private final @Nullable NamespacePair network;
  private final CallLog callLog = new CallLog();
  private final List<Instance> instances = new ArrayList<>();
  private final List<Child> customers = new ArrayList<>();

  /**
   * Starts the processes, and waits until all customers see all instances.
   *
   * @param network contains a separate host for the last instance; {@code null} if all instances
   *     are on the same host
   */
  ProcessGroup(Options options, Fault fault, Balancer balancer, @Nullable NamespacePair network) {
    this.options = options;
    this.network = network;
    String near = network == null ? "127.0.0.1" : NamespacePair.NEAR_HOST;
    List<Integer> ports = FreePorts.find(options.instances + options.customers);
    String seeds = near + ":" + ports.get(0) + "," + near + ":" + ports.get(1);
    for (int i = 0; i < options.instances; i++) {
      String name = "inventory-" + (i + 1);
      boolean alone = network != null && i == options.instances - 1;
      String host = alone ? NamespacePair.FAR_HOST : near;
      instances.add(
          new Instance(
              name,
              ports.get(i),
              prefix(alone),
              List.of(
                  "--server.address=" + host,
                  "--work-millis=" + (fault == Fault.SLOW ? WORK_MILLIS : 0),
                  "--server.port=" + FreePorts.find(1).get(0),
                  "--gossip.cluster-name=chaos",
                  "--gossip.bind.host=" + host,
                  "--gossip.bind.port=" + ports.get(i),
                  "--gossip.seeds=" + seeds,
                  "--gossip.security.insecure=true",
                  "--gossip.node-id=" + name)));
    }
    for (int i = 0; i < options.customers; i++) {
      int customer = i;
      customers.add(
          Child.start(
              "customer-" + (i + 1),
              prefix(false),
              Caller.class,
              List.of(
                  "--gossip.bind.host=" + near,
                  "--gossip.bind.port=" + ports.get(options.instances + i),
                  "--gossip.seeds=" + seeds,
                  "--gossip.security.insecure=true",
                  "--gossip.node-id=customer-" + (i + 1),
                  balancer.argument(),
                  "--rate=" + options.rate / options.customers,
                  "--spring.cloud.loadbalancer.retry.enabled=" + options.retry),
              options.quiet,
              line -> callLog.customer(customer, line)));
    }
    await("all customers to see all instances", this::allAreInRotation);
  }

  private List<String> prefix(boolean alone) {
    return network == null ? List.of() : network.prefix(alone);
  }

  CallLog callLog() {
    return callLog;
  }

  /**
   * Lets the customers begin, and waits until the processes are warm: all calls of one second are
   * answered quickly.
   */
  void startCalls() {
    customers.forEach(Child::go);
    int second = (int) Math.ceil(options.rate);
    await("calls to be answered soon", () -> callLog.areAnsweredWithin(second, CALM_MICROS));
  }

  /** Causes the fault, and returns the name of the last instance that had it. */
  String causeFault(Fault fault) {
    Instance target = instances.get(instances.size() - 1);
    switch (fault) {
      case KILL -> target.child.kill();
      case TERM -> target.child.terminate();
      case STOP2 -> stop(target, 2_000, false);
      case STOP5 -> stop(target, 5_000, false);
      case STOP10 -> stop(target, 10_000, false);
      case JAM -> stop(target, 2_000, true);
      case BLACKHOLE -> Objects.requireNonNull(network).cutConnection();
      case SLOW -> target.child.tell(String.valueOf(10 * WORK_MILLIS));
      case ROLLING -> instances.forEach(this::restart);
    }
    return target.name;
  }

  private static void stop(Instance target, long millis, boolean jammed) {
    target.child.signal("STOP");
    long end = System.nanoTime() + millis * 1_000_000;
    try (QueueFiller connections = jammed ? new QueueFiller(target.gossipPort) : null) {
      if (connections != null) {
        System.out.printf("The accept queue is full with %d connections%n", connections.size());
      }
      pause(Math.max(0, (end - System.nanoTime()) / 1_000_000));
      target.child.signal("CONT");
    }
  }

  private void restart(Instance instance) {
    instance.child.terminate();
    instance.child.awaitEnd(LONGEST_END_SECONDS);
    instance.child = instance.start();
    await(instance.name + " to be back in rotation", this::allAreInRotation);
    pause(BETWEEN_RESTARTS_MILLIS);
  }

  private boolean allAreInRotation() {
    return callLog.allHave(options.customers, options.instances);
  }

  private void await(String what, BooleanSupplier condition) {
    long deadline = System.nanoTime() + LONGEST_START_SECONDS * 1_000_000_000L;
    while (!condition.getAsBoolean()) {
      if (System.nanoTime() - deadline > 0) {
        throw new IllegalStateException("timed out while waiting for " + what);
      }
      customers.forEach(ProcessGroup::checkAlive);
      instances.forEach(instance -> checkAlive(instance.child));
      pause(5);
    }
  }

  private static void checkAlive(Child child) {
    if (!child.isAlive()) {
      throw new IllegalStateException(child.name() + " has ended; run without --quiet to see why");
    }
  }

  static void pause(long millis) {
    try {
      Thread.sleep(millis);
    } catch (InterruptedException e) {
      throw new IllegalStateException(e);
    }
  }

  /** Ends all processes that were started here. */
  @Override
  public void close() {
    customers.forEach(Child::kill);
    instances.forEach(instance -> instance.child.kill());
    customers.forEach(child -> child.awaitEnd(LONGEST_END_SECONDS));
    instances.forEach(instance -> instance.child.awaitEnd(LONGEST_END_SECONDS));
  }
}
