package io.gossip.samples.chaos;

import java.io.IOException;
import java.util.List;
import picocli.CommandLine;

/**
 * Measures each of its cases in new network namespaces, and ends with status 1 if one misses its
 * goal.
 */
abstract class NetworkMeasurement<C> extends Measurement {

  @CommandLine.Option(names = "--repeat", description = "Runs of each case.")
  int repeat = 1;

  @CommandLine.Option(names = "--quiet", description = "Hide the logs of the instances.")
  boolean quiet;

  abstract List<C> cases();

  /** Runs one case, and returns whether it has met its goal. */
  abstract boolean measure(C each, NamespacePair network) throws IOException;

  @Override
  public final Integer call() throws IOException {
    if (!NamespacePair.isPossible()) {
      System.err.println("This needs root and the program ip.");
      return 2;
    }
    boolean met = true;
    for (int run = 0; run < repeat; run++) {
      for (C each : cases()) {
        try (NamespacePair network = new NamespacePair()) {
          met &= measure(each, network);
        }
      }
    }
    return met ? 0 : 1;
  }
}
