package io.gossip.samples.chaos;

import io.gossip.samples.chaos.ComparisonRun.Result;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.springframework.boot.logging.LogLevel;
import org.springframework.boot.logging.LoggingSystem;

/**
 * Counts the failed calls to a service with one bad instance: with the starter, with plain Spring
 * Cloud, and through HAProxy. Several runs of a row take place at the same time.
 */
final class Comparison {

  private final Options options;
  private final ExecutorService threads = Executors.newCachedThreadPool();
  private final List<Contender> contenders =
      Stream.of(Contender.values())
          .filter(each -> each != Contender.HAPROXY || Haproxy.isInstalled())
          .toList();

  Comparison(Options options) {
    this.options = options;
  }

  /** Prints a table in Markdown, each row as soon as it is measured. */
  void print(List<BadInstance> rows) {
    LoggingSystem.get(getClass().getClassLoader()).setLogLevel("io.gossip", LogLevel.ERROR);
    if (!Haproxy.isInstalled()) {
      System.out.println("Left out HAProxy, because the program haproxy is not installed.");
    }
    System.out.println("Failed calls: median (least to most) of " + options.repeat + " runs\n");
    System.out.println(line("the instance", contenders.stream().map(Contender::title)));
    System.out.println("|---".repeat(contenders.size() + 1) + "|");
    for (BadInstance row : rows) {
      List<Result> results = measure(row);
      Stream<String> cells =
          IntStream.range(0, contenders.size()).mapToObj(i -> cell(row, resultsOf(i, results)));
      System.out.println(line(row.title(), cells));
    }
  }

  private List<Result> resultsOf(int contender, List<Result> all) {
    return IntStream.range(0, options.repeat)
        .mapToObj(run -> all.get(run * contenders.size() + contender))
        .toList();
  }

  /**
   * Returns the results of all runs. The contenders take turns, because this process serves the
   * sound instances, and is busy compiling their code during the first runs.
   */
  private List<Result> measure(BadInstance row) {
    int runs = contenders.size() * options.repeat;
    int atOnce = atOnce(row);
    List<Result> results = new ArrayList<>();
    for (int done = 0; done < runs; done += atOnce) {
      int first = done;
      int count = Math.min(atOnce, runs - done);
      List<Integer> ports = FreePorts.find(count * ComparisonRun.PORTS);
      List<ComparisonRun> started =
          together(
              count,
              i ->
                  new ComparisonRun(
                      row,
                      contenders.get((first + i) % contenders.size()),
                      ports.subList(i * ComparisonRun.PORTS, (i + 1) * ComparisonRun.PORTS),
                      options.quiet));
      try {
        started.forEach(ComparisonRun::warmUp);
        together(
            count,
            i -> {
              started.get(i).settle();
              return true;
            });
        results.addAll(together(count, i -> started.get(i).measure()));
      } finally {
        started.forEach(ComparisonRun::close);
      }
    }
    return results;
  }

  /**
   * Returns the most runs at the same time. Each has two JVMs, and nine slow down the answers of
   * sound instances, against which hanging calls are judged.
   */
  private static int atOnce(BadInstance row) {
    return switch (row) {
      case KILLED -> 1;
      case SILENT, SILENT_ONE_WORKER, HALF_HANG -> 3;
      default -> 9;
    };
  }

  private <T> List<T> together(int count, IntFunction<T> task) {
    List<CompletableFuture<T>> tasks =
        IntStream.range(0, count)
            .mapToObj(i -> CompletableFuture.supplyAsync(() -> task.apply(i), threads))
            .toList();
    return tasks.stream().map(CompletableFuture::join).toList();
  }

  private static String cell(BadInstance row, List<Result> results) {
    List<Result> sorted = results.stream().sorted(Comparator.comparingInt(Result::failed)).toList();
    Result median = sorted.get(sorted.size() / 2);
    int least = sorted.get(0).failed();
    int most = sorted.get(sorted.size() - 1).failed();
    return median.failed()
        + (row == BadInstance.SILENT_ONE_WORKER ? " of " + median.calls() : "")
        + (least == most ? "" : " (" + least + " to " + most + ")")
        + (row == BadInstance.KILLED ? ", " + median.unsent() + " without a connection" : "");
  }

  private static String line(String first, Stream<String> cells) {
    return "| " + first + " | " + String.join(" | ", cells.toList()) + " |";
  }
}
