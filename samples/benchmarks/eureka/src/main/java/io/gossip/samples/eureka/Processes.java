package io.gossip.samples.eureka;

import io.gossip.samples.chaos.Child;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/** Starts, asks and ends the processes of a move. */
final class Processes {
  private static final int LONGEST_WAIT_SECONDS = 300;
  private static final int LONGEST_END_SECONDS = 120;

  private Processes() {}

  /** Sends Eureka's status call to the URL of an instance. */
  static void setOutOfService(String instance) {
    try {
      HttpRequest request =
          HttpRequest.newBuilder(URI.create(instance + "/status?value=OUT_OF_SERVICE"))
              .PUT(HttpRequest.BodyPublishers.noBody())
              .build();
      int status = HttpClient.newHttpClient().send(request, BodyHandlers.discarding()).statusCode();
      if (status != 200) {
        throw new IllegalStateException("Eureka answers with " + status);
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } catch (InterruptedException e) {
      throw new IllegalStateException(e);
    }
  }

  static Child start(
      String name, Class<?> main, boolean starter, List<String> args, Consumer<String> lines) {
    return Child.start(
        name,
        List.of(),
        ClassPath.of(main == Registry.class, starter),
        main,
        args,
        false,
        words -> lines.accept(String.join(" ", words).substring(1)));
  }

  static void end(Child child) {
    child.terminate();
    child.awaitEnd(LONGEST_END_SECONDS);
  }

  static boolean answers(String url) {
    try {
      HttpRequest request = HttpRequest.newBuilder(URI.create(url)).build();
      return HttpClient.newHttpClient().send(request, BodyHandlers.discarding()).statusCode()
          == 200;
    } catch (IOException e) {
      return false;
    } catch (InterruptedException e) {
      throw new IllegalStateException(e);
    }
  }

  static void await(BooleanSupplier condition, String what) {
    long deadline = System.nanoTime() + LONGEST_WAIT_SECONDS * 1_000_000_000L;
    while (!condition.getAsBoolean()) {
      if (System.nanoTime() - deadline > 0) {
        throw new IllegalStateException("timed out while waiting for " + what);
      }
      sleep(100);
    }
  }

  static void pause(int seconds) {
    sleep(seconds * 1_000L);
  }

  private static void sleep(long millis) {
    try {
      Thread.sleep(millis);
    } catch (InterruptedException e) {
      throw new IllegalStateException(e);
    }
  }
}
