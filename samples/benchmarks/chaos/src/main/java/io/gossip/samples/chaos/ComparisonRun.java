package io.gossip.samples.chaos;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** One run of the comparison: a caller, two sound instances and a bad one. */
final class ComparisonRun implements AutoCloseable {

  /**
   * What the caller has counted.
   *
   * @param unsent the failed calls that got no connection
   */
  record Result(int calls, int failed, int unsent) {}

  static final int PORTS = 4;

  private static final int PATIENCE_SECONDS = 300;
  private static final int WARM_UPS = 20;

  private final BadInstance fault;
  private final BlockingQueue<List<String>> fromCaller = new LinkedBlockingQueue<>();
  private final BlockingQueue<List<String>> fromInstance = new LinkedBlockingQueue<>();
  private final List<OrderServer> sound = new ArrayList<>();
  private final Child caller;
  private final Child bad;
  private final @Nullable Haproxy proxy;

  /**
   * Starts the processes.
   *
   * @param ports {@link #PORTS} free ports
   */
  ComparisonRun(BadInstance fault, Contender contender, List<Integer> ports, boolean quiet) {
    this.fault = fault;
    List<Integer> servers = ports.subList(0, 3);
    int callerPort = ports.get(3);
    int seedPort = contender == Contender.STARTER ? callerPort : 0;
    List<String> arguments = arguments(contender, servers, callerPort);
    caller = Child.start("caller", List.of(), OrderCaller.class, arguments, quiet, fromCaller::add);
    arguments = List.of(servers.get(0).toString(), zone(0), Integer.toString(seedPort));
    bad = Child.start("bad", List.of(), OrderServer.class, arguments, quiet, fromInstance::add);
    next(fromCaller);
    next(fromInstance);
    for (int i = 1; i < servers.size(); i++) {
      sound.add(new OrderServer(servers.get(i), zone(i), seedPort));
    }
    sound.forEach(OrderServer::start);
    if (fault != BadInstance.COLD
        || contender == Contender.SPRING_CLOUD) { // a fixed list has it anyway
      tellInstance(OrderServer.START);
    }
    proxy =
        contender == Contender.HAPROXY
            ? new Haproxy(callerPort, servers, fault == BadInstance.LAST_OF_ZONE)
            : null;
  }

  /** Makes calls as fast as it can, which loads and compiles the code. It needs all cores. */
  void warmUp() {
    calls("worker 2");
  }

  /** Calls until five seconds pass without a failure. */
  void settle() {
    for (int i = 0; calls(fault == BadInstance.KILLED ? fault.calls() : "20 100").failed > 0; i++) {
      if (i == WARM_UPS) {
        throw new IllegalStateException(
            "calls fail before the fault; run without --quiet to see why");
      }
    }
  }

  Result measure() {
    if (fault != BadInstance.KILLED) {
      tellInstance(fault.name());
      ProcessGroup.pause(
          fault == BadInstance.REFUSES ? 1_000 : 0); // pools notice their closed connections
      return calls(fault.calls());
    }
    caller.tell(fault.calls());
    ProcessGroup.pause(1_000);
    bad.kill();
    return result();
  }

  private List<String> arguments(Contender contender, List<Integer> servers, int port) {
    List<String> arguments = new ArrayList<>();
    if (fault == BadInstance.LAST_OF_ZONE) {
      arguments.add("--spring.cloud.loadbalancer.configurations=zone-preference");
      arguments.add("--spring.cloud.loadbalancer.zone=" + zone(0));
    }
    arguments.addAll(
        switch (contender) {
          case STARTER -> List.of("--gossip.bind.host=127.0.0.1", "--gossip.bind.port=" + port);
          case SPRING_CLOUD -> List.of("--gossip.enabled=false");
          case HAPROXY -> List.of("--gossip.enabled=false", "--proxy=http://127.0.0.1:" + port);
        });
    for (int i = 0; i < servers.size() && contender == Contender.SPRING_CLOUD; i++) {
      String instance = "--spring.cloud.discovery.client.simple.instances.orders[" + i + "].";
      arguments.add(instance + "uri=http://127.0.0.1:" + servers.get(i));
      arguments.add(instance + "metadata.zone=" + zone(i));
    }
    return arguments;
  }

  private String zone(int instance) {
    return fault == BadInstance.LAST_OF_ZONE && instance > 0 ? "far" : "near";
  }

  private void tellInstance(String line) {
    bad.tell(line);
    next(fromInstance);
  }

  private Result calls(String command) {
    caller.tell(command);
    return result();
  }

  private Result result() {
    List<Integer> counts = next(fromCaller).stream().skip(1).map(Integer::valueOf).toList();
    return new Result(counts.get(0), counts.get(1), counts.get(2));
  }

  private static List<String> next(BlockingQueue<List<String>> lines) {
    try {
      List<String> line = lines.poll(PATIENCE_SECONDS, TimeUnit.SECONDS);
      if (line == null) {
        throw new IllegalStateException(
            "a process does not answer; run without --quiet to see why");
      }
      return line;
    } catch (InterruptedException e) {
      throw new IllegalStateException(e);
    }
  }

  @Override
  public void close() {
    caller.kill();
    bad.kill();
    sound.forEach(OrderServer::close);
    if (proxy != null) {
      proxy.close();
    }
  }
}
