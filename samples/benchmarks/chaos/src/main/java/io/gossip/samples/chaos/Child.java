package io.gossip.samples.chaos;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** A child process. Lines of its output that begin with # are read, and all others are printed. */
public final class Child {

  private final String name;
  private final Process process;

  private Child(String name, Process process) {
    this.name = name;
    this.process = process;
  }

  /** Starts a process with the class path of this one. */
  static Child start(
      String name,
      List<String> prefix,
      Class<?> main,
      List<String> args,
      boolean quiet,
      Consumer<List<String>> lines) {
    return start(name, prefix, classPath(), main, args, quiet, lines);
  }

  /** Starts a process. A separate thread passes on the words of its lines. */
  public static Child start(
      String name,
      List<String> prefix,
      String classPath,
      Class<?> main,
      List<String> args,
      boolean quiet,
      Consumer<List<String>> lines) {
    // Many JVMs share one machine for some minutes.
    List<String> options = List.of("-Xmx128m", "-XX:TieredStopAtLevel=1", "-cp", classPath);
    return launch(name, prefix, options, main, args, quiet, lines);
  }

  /** Starts a process whose speed is measured: with both compilers, and with more memory. */
  static Child startAtFullSpeed(
      String name,
      List<String> prefix,
      Class<?> main,
      List<String> args,
      boolean quiet,
      Consumer<List<String>> lines) {
    List<String> options = List.of("-Xmx512m", "-cp", System.getProperty("java.class.path"));
    return launch(name, prefix, options, main, args, quiet, lines);
  }

  private static Child launch(
      String name,
      List<String> prefix,
      List<String> options,
      Class<?> main,
      List<String> args,
      boolean quiet,
      Consumer<List<String>> lines) {
    List<String> command = new ArrayList<>(prefix);
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(options);
    command.add("-XX:+UseSerialGC");
    command.add("--enable-native-access=ALL-UNNAMED");
    command.add("-D" + Parent.PID + "=" + ProcessHandle.current().pid());
    command.add(main.getName());
    command.addAll(args);
    try {
      Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
      Child child = new Child(name, process);
      Thread reader = new Thread(() -> child.read(quiet, lines), name + " output");
      reader.setDaemon(true);
      reader.start();
      return child;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static String classPath() {
    String origin = Child.class.getProtectionDomain().getCodeSource().getLocation().getPath();
    return origin.endsWith(".jar") ? origin : System.getProperty("java.class.path");
  }

  private void read(boolean quiet, Consumer<List<String>> lines) {
    try (BufferedReader output = process.inputReader()) {
      for (String line = output.readLine(); line != null; line = output.readLine()) {
        if (line.startsWith("#")) {
          lines.accept(Line.words(line));
        } else if (!quiet) {
          System.out.printf("%-12s| %s%n", name, line);
        }
      }
    } catch (IOException e) {
      // the process has ended
    }
  }

  String name() {
    return name;
  }

  boolean isAlive() {
    return process.isAlive();
  }

  /** Tells the process to begin. */
  void go() {
    tell("go");
  }

  /** Writes a line to the input of the process. */
  void tell(String line) {
    try {
      process.outputWriter().write(line + "\n");
      process.outputWriter().flush();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Kills the process, like {@code kill -9}. */
  public void kill() {
    process.destroyForcibly();
  }

  /** Sends SIGTERM. */
  public void terminate() {
    process.toHandle().destroy();
  }

  /** Sends a signal, such as SIGSTOP or SIGCONT. */
  void signal(String signal) {
    try {
      new ProcessBuilder("kill", "-" + signal, String.valueOf(process.pid()))
          .inheritIO()
          .start()
          .waitFor();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } catch (InterruptedException e) {
      throw new IllegalStateException(e);
    }
  }

  /** Waits until the process has ended, and kills it after this time. */
  public void awaitEnd(int seconds) {
    try {
      if (!process.waitFor(seconds, TimeUnit.SECONDS)) {
        process.destroyForcibly();
        throw new IllegalStateException(name + " did not end within " + seconds + " s");
      }
    } catch (InterruptedException e) {
      throw new IllegalStateException(e);
    }
  }
}
