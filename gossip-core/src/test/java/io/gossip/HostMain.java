package io.gossip;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.gossip.crypto.SigningKey;
import io.gossip.membership.MembershipEvent;
import io.gossip.netty.TransportType;
import java.io.BufferedReader;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/**
 * An application with nodes on loopback, which uses up its heap or its file descriptors on command.
 * It reads commands from its standard input, and prints what its nodes tell it.
 */
final class HostMain {

  private static volatile Object @Nullable [] rows;

  private final List<GossipNode> nodes = new ArrayList<>();
  private final List<FileInputStream> files = new ArrayList<>();

  private HostMain() {}

  /** Runs until the standard input ends. The argument is the transport. */
  public static void main(String[] arguments) throws IOException {
    HostMain host = new HostMain();
    BufferedReader input = new BufferedReader(new InputStreamReader(System.in, UTF_8));
    for (String line = input.readLine(); line != null; line = input.readLine()) {
      List<String> words = List.of(line.split(" "));
      try {
        host.run(TransportType.valueOf(arguments[0]), words);
      } catch (RuntimeException e) {
        System.out.println("threw " + e);
      }
      System.out.println("done " + line);
    }
    Runtime.getRuntime().halt(0);
  }

  private void run(TransportType transport, List<String> words) throws IOException {
    switch (words.get(0)) {
      case "start" ->
          start(
              builder(transport, words.get(1))
                  .bindPort(Integer.parseInt(words.get(2)))
                  .seeds(words.subList(3, words.size()).toArray(String[]::new)));
      case "start-in-range" ->
          start(
              builder(transport, words.get(1))
                  .bindPort(Integer.parseInt(words.get(2)))
                  .portAttempts(50));
      case "make-signing-key" -> SigningKey.generate();
      case "transport" ->
          nodes.forEach(
              node -> System.out.println(node.report().toCompletableFuture().join().transport()));
      case "fill-heap" -> fillHeap();
      case "use-descriptors" -> useDescriptors();
      case "free-descriptors" -> freeDescriptors();
      case "problems" -> nodes.forEach(node -> node.problems().forEach(System.out::println));
      case "threads" -> Thread.getAllStackTraces().keySet().forEach(System.out::println);
      default -> throw new IllegalArgumentException(words.get(0));
    }
  }

  private static GossipNodeBuilder builder(TransportType transport, String id) {
    return GossipNode.builder()
        .id(id)
        .swim(LoopbackNodes.QUICK.toBuilder().cluster("loopback-test").build())
        .cluster("loopback-test")
        .bindHost(InetAddress.getLoopbackAddress())
        .insecure() // some seeds are names
        .transport(transport);
  }

  private void start(GossipNodeBuilder builder) {
    GossipNode node = builder.build();
    node.subscribe((event, view) -> {
      // Without the operator +, whose first use fails for good if the heap is full just then.
      StringBuilder line = new StringBuilder(node.id().value()).append(" hears ");
      line.append(event.getClass().getSimpleName()).append(' ').append(event.member().id());
      if (event instanceof MembershipEvent.Failed failed) {
        line.append(' ').append(failed.accusations());
      }
      System.out.println(line);
    });
    node.start();
    nodes.add(node);
    System.out.println(node.id() + " listens on " + node.members().self().address().getPort());
  }

  /** Keeps the heap full for two seconds: each piece that becomes free is taken again. */
  private static void fillHeap() {
    long full = TimeUnit.SECONDS.toNanos(2);
    LockSupport.parkNanos(System.nanoTime() & 1); // links the calls while there is memory
    long end = 0;
    int size = 1 << 14;
    while (end == 0 || System.nanoTime() - end < 0) {
      try {
        @Nullable Object[] row = new Object[size];
        row[0] = rows;
        rows = row;
      } catch (OutOfMemoryError e) {
        if (size > 1) {
          size /= 128;
        } else if (end == 0) {
          end = System.nanoTime() + full;
        } else {
          LockSupport.parkNanos(full / 10);
        }
      }
    }
    rows = null;
  }

  /** Takes all descriptors, and for a second also those that the nodes give back. */
  private void useDescriptors() {
    for (int round = 0; round < 100; round++) {
      try {
        while (true) {
          files.add(new FileInputStream("/dev/null"));
        }
      } catch (IOException none) {
        LockSupport.parkNanos(10_000_000);
      }
    }
  }

  private void freeDescriptors() throws IOException {
    for (FileInputStream file : files) {
      file.close();
    }
    files.clear();
  }
}
