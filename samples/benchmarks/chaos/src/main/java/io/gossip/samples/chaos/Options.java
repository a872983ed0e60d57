package io.gossip.samples.chaos;

import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options of the command line. */
final class Options {

  @Option(
      names = "--fault",
      split = ",",
      description = "faults to run: ${COMPLETION-CANDIDATES}; all of them by default")
  List<Fault> faults = List.of(Fault.values());

  @Option(
      names = "--balancer",
      split = ",",
      description =
          "load balancers: ${COMPLETION-CANDIDATES}; by default all for the fault SLOW, and"
              + " ROUND_ROBIN for the others")
  List<Balancer> balancers = List.of();

  @Option(
      names = "--compare",
      arity = "0..*",
      split = ",",
      description =
          "in place of the faults, compare the starter with plain Spring Cloud and HAProxy when one"
              + " of three instances is bad: ${COMPLETION-CANDIDATES}; all of them by default")
  @Nullable List<BadInstance> compare;

  @Option(names = "--instances", description = "number of instances of the service; 5 by default")
  int instances = 5;

  @Option(names = "--customers", description = "number of processes that call it; 2 by default")
  int customers = 2;

  @Option(
      names = "--rate",
      description = "calls per second of all customers together; 50 by default")
  double rate = 50;

  @Option(
      names = "--seconds",
      description = "seconds for which calls continue after the fault; 10 by default")
  int seconds = 10;

  @Option(
      names = "--repeat",
      description = "number of runs of each fault; the table has their medians; 1 by default")
  int repeat = 1;

  @Option(
      names = "--retry",
      description = "customers retry failed calls, as Spring Cloud does; off by default")
  boolean retry;

  @Option(names = "--quiet", description = "do not print the output of the processes")
  boolean quiet;

  @Option(
      names = "--out",
      description = "folder for charts (SVG, PNG) and calls (CSV); chaos by default")
  Path out = Path.of("chaos");

  @Option(names = "--help", usageHelp = true, description = "print this help")
  boolean help;

  /**
   * Checks the values.
   *
   * @throws IllegalArgumentException with the option, its value and the allowed values
   */
  void check() {
    between("--instances", instances, 2, 20);
    between("--customers", customers, 1, 10);
    between("--rate", rate, 1, 2_000);
    between("--seconds", seconds, 1, 300);
    between("--repeat", repeat, 1, 50);
  }

  List<Balancer> balancers(Fault fault) {
    if (!balancers.isEmpty()) {
      return balancers;
    }
    return fault == Fault.SLOW ? List.of(Balancer.values()) : List.of(Balancer.ROUND_ROBIN);
  }

  private static void between(String option, double value, int least, int most) {
    if (value < least || value > most) {
      throw new IllegalArgumentException(
          option + " must be " + least + " to " + most + ", but was " + value);
    }
  }
}
