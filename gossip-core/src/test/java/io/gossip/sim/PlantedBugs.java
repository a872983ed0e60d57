package io.gossip.sim;

import java.io.BufferedReader;
import java.io.File;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * Tests whether the simulator finds bugs. It plants one bug after the other in a copy of the
 * engine, and plays the swarm with it until a rule is broken.
 *
 * <pre>{@code
 * mvn -Pbench -pl gossip-core test-compile exec:exec@bugs -Dbugs=tombstone
 * }</pre>
 */
public final class PlantedBugs {
  private static final int SEEDS = 200;
  private static final long MOST_MINUTES = 15;

  private final Path work;

  private PlantedBugs(Path work) {
    this.work = work;
  }

  /**
   * Plays the swarm with each bug, and prints a table.
   *
   * @param args a part of the names of the bugs to plant; all bugs if there is none
   */
  public static void main(String[] args) throws IOException, InterruptedException {
    Path work = Files.createTempDirectory("planted");
    try {
      PlantedBugs program = new PlantedBugs(work);
      System.exit(program.run(args.length == 0 ? "" : args[0]) ? 0 : 1);
    } finally {
      delete(work);
    }
  }

  private boolean run(String part) throws IOException, InterruptedException {
    int survivors = 0;
    int planted = 0;
    System.out.printf(Locale.ROOT, "| Bug | Seed | Found by | Seconds |%n|---|---|---|---|%n");
    for (PlantedBug bug : PlantedBug.all()) {
      if (bug.name().contains(part)) {
        long begun = System.nanoTime();
        String[] found = hunt(bug).split("\t", -1);
        double seconds = (System.nanoTime() - begun) / 1e9;
        System.out.printf(
            Locale.ROOT, "| %s | %s | %s | %.1f |%n", bug.name(), found[0], found[1], seconds);
        planted++;
        survivors += found[0].matches("\\d+") ? 0 : 1;
      }
    }
    System.out.println((planted - survivors) + " of " + planted + " found");
    return survivors == 0;
  }

  private String hunt(PlantedBug bug) throws IOException, InterruptedException {
    delete(work);
    bug.compileInto(work);
    return play(work);
  }

  /** Returns the last line of the hunt: seed, rule and message. */
  static String play(Path classes) throws IOException, InterruptedException {
    String classPath = classes + File.pathSeparator + System.getProperty("java.class.path");
    Process process =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-ea",
                "-Xmx1g",
                "-XX:+UseSerialGC",
                "-cp",
                classPath,
                "io.gossip.sim.Hunt",
                String.valueOf(SEEDS))
            .redirectErrorStream(true)
            .start();
    if (!process.waitFor(MOST_MINUTES, TimeUnit.MINUTES)) {
      process.destroyForcibly();
      return "?\tno end within " + MOST_MINUTES + " minutes\t";
    }
    String last = "?\tended without a word\t";
    try (BufferedReader output =
        new BufferedReader(
            new InputStreamReader(process.getInputStream(), StandardCharsets.UTF_8))) {
      for (String line = output.readLine(); line != null; line = output.readLine()) {
        last = line.contains("\t") ? line : last;
      }
    }
    return last;
  }

  private static void delete(Path path) throws IOException {
    if (Files.exists(path)) {
      try (Stream<Path> files = Files.walk(path)) {
        for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
          Files.delete(file);
        }
      }
    }
  }
}
