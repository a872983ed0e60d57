package io.gossip.samples.chaos;

import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Consumer;

/** A {@link Child} that answers each line of its input with one line. */
final class Worker {

  private static final String ANSWER = "#answer";

  /** What the child does with a command. */
  interface Commands {
    List<?> run(List<String> words) throws Exception;
  }

  private final Queue<List<String>> answers = new ConcurrentLinkedQueue<>();
  private final Child child;

  Worker(
      String name,
      List<String> prefix,
      Class<?> main,
      List<String> args,
      boolean quiet,
      Consumer<List<String>> otherLines) {
    child =
        Child.startAtFullSpeed(
            name,
            prefix,
            main,
            args,
            quiet,
            words -> {
              if (words.get(0).equals(ANSWER)) {
                answers.add(words.subList(1, words.size()));
              } else {
                otherLines.accept(words);
              }
            });
  }

  /** Prepares the child: it ends with its parent, or when one of its threads fails. */
  static void begin() {
    Parent.endWithParent();
    Thread.setDefaultUncaughtExceptionHandler((thread, failure) -> {
      failure.printStackTrace();
      Runtime.getRuntime().halt(1);
    });
  }

  /** Answers the commands of the parent, in the child. */
  static void serve(Commands commands) throws Exception {
    BufferedReader input =
        new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
    for (String line = input.readLine(); line != null; line = input.readLine()) {
      Line.report(ANSWER, commands.run(Line.words(line)).toArray());
    }
  }

  /** Lets all workers run a command at the same time, and returns their answers. */
  static List<List<String>> askAll(List<Worker> workers, String command) {
    workers.forEach(worker -> worker.child.tell(command));
    return workers.stream().map(Worker::answer).toList();
  }

  static void killAll(List<Worker> workers) {
    workers.forEach(worker -> worker.child.kill());
    workers.forEach(worker -> worker.child.awaitEnd(60));
  }

  List<String> ask(String command) {
    child.tell(command);
    return answer();
  }

  Child child() {
    return child;
  }

  private List<String> answer() {
    Wait.atMost(600, () -> !answers.isEmpty() || !child.isAlive());
    if (answers.isEmpty()) {
      throw new IllegalStateException(
          child.name() + " has not answered; run without --quiet to see why");
    }
    return answers.remove();
  }
}
