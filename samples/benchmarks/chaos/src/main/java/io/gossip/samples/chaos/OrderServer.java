package io.gossip.samples.chaos;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.gossip.GossipNode;
import io.gossip.crypto.Key;
import io.gossip.crypto.Keyring;
import io.gossip.netty.Encryption;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/** A cheap instance of the service orders: a web server that answers in 10 ms, and a member. */
public final class OrderServer implements AutoCloseable {

  static final String START = "start";

  private static final long WORK_MILLIS = 10;
  private static final long COLD_WORK_MILLIS = 300;
  private static final long COLD_MILLIS = 20_000;
  private static final long HANG_MILLIS = 60_000;

  private final ExecutorService threads = Executors.newCachedThreadPool();
  private final ReentrantLock oneThread = new ReentrantLock(true);
  private final AtomicInteger calls = new AtomicInteger();
  private final int port;
  private final @Nullable GossipNode node;
  private @Nullable HttpServer server;
  private volatile @Nullable BadInstance fault;
  private volatile long faultSince;

  /**
   * Creates an instance that has not started.
   *
   * @param seedPort the caller's gossip port; 0 if the instance is no member
   */
  OrderServer(int port, String zone, int seedPort) {
    System.setProperty("sun.net.httpserver.nodelay", "true");
    this.port = port;
    node =
        seedPort == 0
            ? null
            : GossipNode.builder()
                .id("orders-" + port)
                .cluster("chaos")
                .zone(zone)
                .bindHost(InetAddress.getLoopbackAddress())
                .bindPort(0)
                .encryption(encryptionOfCaller())
                .seeds("127.0.0.1:" + seedPort)
                .state(
                    Map.of(
                        "service.id",
                        "orders",
                        "service.status",
                        "UP",
                        "service.port",
                        Integer.toString(port)))
                .build();
  }

  /** Runs the bad instance. Each line of the input is {@link #START} or the name of a fault. */
  public static void main(String[] args) throws IOException {
    Parent.endWithParent();
    OrderServer instance =
        new OrderServer(Integer.parseInt(args[0]), args[1], Integer.parseInt(args[2]));
    BufferedReader input =
        new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
    Line.report(Line.READY, Line.now());
    for (String line = input.readLine(); line != null; line = input.readLine()) {
      if (line.equals(START)) {
        instance.start();
      } else {
        instance.cause(BadInstance.valueOf(line));
      }
      Line.report(Line.READY, Line.now());
    }
  }

  void start() {
    try {
      server =
          HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), port), 1000);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    server.setExecutor(threads);
    server.createContext("/", this::answer);
    server.start();
    if (node != null) {
      node.start();
    }
  }

  private void cause(BadInstance next) {
    faultSince = System.nanoTime();
    fault = next;
    if (next == BadInstance.REFUSES && server != null) {
      server.stop(0);
    } else if (next == BadInstance.COLD && server == null) {
      start();
    }
  }

  private void answer(HttpExchange exchange) throws IOException {
    try (exchange) {
      exchange.getRequestBody().readAllBytes();
      boolean isHealth = exchange.getRequestURI().getPath().equals("/health");
      exchange.sendResponseHeaders(
          fault == BadInstance.NOT_FOUND ? 404 : isHealth ? 200 : work(), -1);
    }
  }

  private int work() {
    BadInstance now = fault;
    if (now == null) {
      return after(WORK_MILLIS);
    }
    return switch (now) {
      case ERRORS -> 500;
      case LAST_OF_ZONE -> 503;
      case SILENT, SILENT_ONE_WORKER -> after(HANG_MILLIS);
      case HALF_HANG -> after(calls.incrementAndGet() % 2 == 0 ? HANG_MILLIS : WORK_MILLIS);
      case COLD -> workCold();
      case NOT_FOUND, REFUSES, KILLED -> after(WORK_MILLIS);
    };
  }

  private int workCold() {
    oneThread.lock();
    try {
      long age = Math.min(COLD_MILLIS, (System.nanoTime() - faultSince) / 1_000_000);
      return after(COLD_WORK_MILLIS - (COLD_WORK_MILLIS - WORK_MILLIS) * age / COLD_MILLIS);
    } finally {
      oneThread.unlock();
    }
  }

  private static int after(long millis) {
    ProcessGroup.pause(millis);
    return 200;
  }

  @Override
  public void close() {
    if (node != null) {
      node.stop();
    }
    if (server != null) {
      server.stop(0);
    }
    threads.shutdown();
  }

  /** The caller is a Spring application, which takes its key from this variable. */
  private static @Nullable Encryption encryptionOfCaller() {
    String key = System.getenv("GOSSIP_ENCRYPTION_KEYS");
    return key == null || key.isEmpty() ? null : Encryption.with(Keyring.of(Key.ofBase64(key)));
  }
}
