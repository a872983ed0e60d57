package io.gossip.samples.quickstart;

import java.io.IOException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;

/** Orders ten times a second, and prints how many of these orders have failed. */
final class Customer implements Runnable {

  private static final int ORDERS_PER_LINE = 30;
  private static final Duration PAUSE = Duration.ofMillis(100);

  @Override
  public void run() {
    HttpRequest order =
        HttpRequest.newBuilder(Instance.SHOP.url("/order/apple"))
            .timeout(Duration.ofSeconds(5))
            .build();
    try (HttpClient client = HttpClient.newHttpClient()) {
      while (true) {
        int failed = 0;
        for (int i = 0; i < ORDERS_PER_LINE; i++) {
          failed += client.send(order, BodyHandlers.discarding()).statusCode() == 200 ? 0 : 1;
          Thread.sleep(PAUSE);
        }
        System.out.println(
            "A customer has ordered " + ORDERS_PER_LINE + " times; " + failed + " orders failed.");
      }
    } catch (IOException e) {
      System.out.println("The customer leaves, because the shop does not answer: " + e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
