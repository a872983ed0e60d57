package io.gossip.samples.chaos;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import picocli.CommandLine;

/**
 * Starts real processes, lets some of them call the others at a steady rate, breaks one or restarts
 * all, and prints what the callers noticed. It runs for a limited time, on loopback or in its own
 * network namespaces, and ends all processes that it started.
 *
 * <pre>{@code
 * mvn -q -DskipTests -pl samples/benchmarks/chaos -am package
 * java -jar samples/benchmarks/chaos/target/chaos.jar --fault kill --repeat 5 --quiet
 * }</pre>
 */
public final class Chaos {

  private static final long BEFORE_MILLIS = 3_000;

  private Chaos() {}

  /** Runs the faults that the command line names; {@code --help} lists the options. */
  public static void main(String[] args) throws IOException {
    Options options = new Options();
    CommandLine command = new CommandLine(options).setCaseInsensitiveEnumValuesAllowed(true);
    try {
      command.parseArgs(args);
      options.check();
    } catch (CommandLine.ParameterException | IllegalArgumentException e) {
      System.err.println(e.getMessage());
      command.usage(System.err);
      System.exit(2);
    }
    if (options.help) {
      command.usage(System.out);
      return;
    }
    if (options.compare != null) {
      new Comparison(options)
          .print(options.compare.isEmpty() ? List.of(BadInstance.values()) : options.compare);
      System.exit(0);
    }
    Table table = new Table();
    for (Fault fault : options.faults) {
      if (fault == Fault.BLACKHOLE && !NamespacePair.isPossible()) {
        System.out.println("Skipped the fault blackhole, which needs root and the program ip.");
        continue;
      }
      for (Balancer balancer : options.balancers(fault)) {
        List<Outcome> outcomes = new ArrayList<>();
        for (int run = 1; run <= options.repeat; run++) {
          outcomes.add(run(options, fault, balancer, run));
        }
        table.add(fault, balancer, outcomes);
      }
    }
    System.out.printf(
        Locale.ROOT,
        "%n%d instances, %d customers, %.0f calls/s together%s; %d runs of each%n%n%s",
        options.instances,
        options.customers,
        options.rate,
        options.retry ? ", which retry" : "",
        options.repeat,
        table);
    System.exit(0); // ends all remaining threads
  }

  private static Outcome run(Options options, Fault fault, Balancer balancer, int number)
      throws IOException {
    try (NamespacePair network = fault == Fault.BLACKHOLE ? new NamespacePair() : null;
        ProcessGroup processes = new ProcessGroup(options, fault, balancer, network)) {
      processes.startCalls();
      ProcessGroup.pause(BEFORE_MILLIS);
      long faultTime = Line.now();
      String target = processes.causeFault(fault);
      ProcessGroup.pause(options.seconds * 1_000L);
      Outcome outcome =
          Outcome.of(processes.callLog(), options.customers, fault, target, faultTime);
      System.out.printf(
          Locale.ROOT, "%s, %s, run %d: %s%n", fault.title(), balancer.title(), number, outcome);
      String name =
          fault.name().toLowerCase(Locale.ROOT)
              + (balancer == Balancer.ROUND_ROBIN ? "" : "-" + balancer.title())
              + (options.retry ? "-retry" : "");
      Chart.write(
          options.out,
          number == 1 ? name : name + "-" + number,
          fault.title() + (options.retry ? ", with retry" : ""),
          processes.callLog(),
          faultTime);
      return outcome;
    }
  }
}
