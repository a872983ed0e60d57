package io.gossip.samples.eureka;

import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import org.springframework.cloud.client.discovery.DiscoveryClient;
import org.springframework.context.SmartLifecycle;
import org.springframework.web.client.RestClient;

/** Calls a service from the start of an application until its end. */
final class Calls implements SmartLifecycle {

  private final String service;
  private final RestClient client;
  private final DiscoveryClient discovery;
  private final long pauseNanos;
  private final ExecutorService callers = Executors.newCachedThreadPool();
  private volatile boolean running;

  Calls(String service, RestClient client, DiscoveryClient discovery, double rate) {
    this.service = service;
    this.client = client;
    this.discovery = discovery;
    this.pauseNanos = (long) (1e9 / rate);
  }

  @Override
  public void start() {
    running = true;
    callers.execute(this::callUntilStopped);
  }

  private void callUntilStopped() {
    int known = 0;
    boolean hasBegun = false;
    while (running) {
      int now = discovery.getInstances(service).size();
      if (now != known) {
        known = now;
        System.out.println("#knows " + now + " " + service);
      }
      hasBegun |= now > 0;
      if (hasBegun) {
        callers.execute(this::call);
      }
      pause();
    }
    callers.shutdown();
  }

  private void call() {
    try {
      client.get().uri("http://" + service + "/" + service).retrieve().body(String.class);
      System.out.println("#answered");
    } catch (RuntimeException e) {
      Throwable cause = e;
      while (cause.getCause() != null) {
        cause = cause.getCause();
      }
      System.out.println("#failed " + cause.getClass().getSimpleName());
    }
  }

  private void pause() {
    try {
      TimeUnit.NANOSECONDS.sleep(pauseNanos);
    } catch (InterruptedException e) {
      throw new IllegalStateException(e);
    }
  }

  /** Waits for the answers, as an application does when it closes. */
  @Override
  public void stop() {
    running = false;
    try {
      if (!callers.awaitTermination(5, TimeUnit.SECONDS)) {
        System.out.println("Some calls have not been answered");
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  @Override
  public boolean isRunning() {
    return running;
  }
}
