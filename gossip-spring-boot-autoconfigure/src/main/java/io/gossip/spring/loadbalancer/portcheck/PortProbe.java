package io.gossip.spring.loadbalancer.portcheck;

import io.gossip.spring.loadbalancer.calls.Callee;
import io.gossip.spring.service.EventLoops;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiPredicate;

/** Opens connections to the web ports of instances, all at once, and closes them unused. */
public final class PortProbe {

  /** What a port did. */
  public enum Result {
    /** It accepted the connection. */
    OPEN,
    /** Its host refused the connection. */
    REFUSED,
    /** Its host did not answer in time, or cannot be found. */
    SILENT,
    /** This process could not try, for example for lack of sockets. */
    UNKNOWN;

    /** Returns whether the port is known to accept no connection. */
    public boolean isClosed() {
      return this == REFUSED || this == SILENT;
    }
  }

  /** The most connections at once. A process may have few file descriptors. */
  private static final int MAX_AT_ONCE = 256;

  /** The time that a check may add to a call. */
  private static final Duration BRIEF_TIMEOUT = Duration.ofMillis(250);

  private PortProbe() {}

  /** Returns whether a port accepts no connection; {@code false} in a thread that must not wait. */
  public static boolean isClosed(Callee instance) {
    return !EventLoops.isCurrentThread()
        && check(List.of(instance), BRIEF_TIMEOUT).values().stream().allMatch(Result::isClosed);
  }

  /** Returns whether the host of an instance refuses a connection to its port. */
  public static boolean isRefused(Callee instance) {
    return check(List.of(instance), BRIEF_TIMEOUT).get(instance) == Result.REFUSED;
  }

  /** Returns the result for each instance. */
  public static Map<Callee, Result> check(Collection<Callee> instances, Duration timeout) {
    return check(instances, timeout, (_, _) -> false);
  }

  /**
   * Returns the result for each instance.
   *
   * @param keeps gets each open connection, and returns whether it takes over closing it
   */
  static Map<Callee, Result> check(
      Collection<Callee> instances, Duration timeout, BiPredicate<Callee, SocketChannel> keeps) {
    Map<Callee, Result> results = new HashMap<>();
    List<Callee> all = List.copyOf(instances);
    for (int from = 0; from < all.size(); from += MAX_AT_ONCE) {
      List<Callee> part = all.subList(from, Math.min(all.size(), from + MAX_AT_ONCE));
      try {
        checkAtOnce(part, timeout, keeps, results);
      } catch (IOException e) {
        part.forEach(each -> results.putIfAbsent(each, Result.UNKNOWN));
      }
    }
    return results;
  }

  private static void checkAtOnce(
      List<Callee> instances,
      Duration timeout,
      BiPredicate<Callee, SocketChannel> keeps,
      Map<Callee, Result> results)
      throws IOException {
    List<SocketChannel> channels = new ArrayList<>();
    try (Selector selector = Selector.open()) {
      for (Callee each : instances) {
        SocketChannel channel = SocketChannel.open();
        channels.add(channel);
        channel.configureBlocking(false);
        connect(each, channel, selector, results);
      }
      long end = System.nanoTime() + timeout.toNanos();
      while (!results.keySet().containsAll(instances)) {
        if (Thread.currentThread().isInterrupted()) {
          throw new IOException("interrupted");
        }
        long leftMillis = (end - System.nanoTime()) / 1_000_000;
        selector.select(key -> finish(key, results), Math.max(1, leftMillis));
        if (leftMillis <= 0) {
          instances.forEach(each -> results.putIfAbsent(each, Result.SILENT));
        }
      }
    } finally {
      for (int i = 0; i < channels.size(); i++) {
        SocketChannel channel = channels.get(i);
        if (!channel.isConnected() || !keeps.test(instances.get(i), channel)) {
          channel.close();
        }
      }
    }
  }

  private static void connect(
      Callee instance, SocketChannel channel, Selector selector, Map<Callee, Result> results) {
    try {
      InetSocketAddress address = new InetSocketAddress(instance.host(), instance.port());
      if (address.isUnresolved()) {
        results.put(instance, Result.SILENT);
      } else if (channel.connect(address)) {
        results.put(instance, Result.OPEN);
      } else {
        channel.register(selector, SelectionKey.OP_CONNECT, instance);
      }
    } catch (IOException e) {
      results.put(instance, resultOf(e));
    } catch (IllegalArgumentException e) { // an address of a family that this process lacks
      results.put(instance, Result.UNKNOWN);
    }
  }

  private static void finish(SelectionKey key, Map<Callee, Result> results) {
    Callee instance = (Callee) key.attachment();
    try {
      if (((SocketChannel) key.channel()).finishConnect()) {
        results.put(instance, Result.OPEN);
        key.cancel();
      }
    } catch (IOException e) { // has closed the channel
      results.put(instance, resultOf(e));
    }
  }

  private static Result resultOf(IOException failure) {
    return failure instanceof ConnectException ? Result.REFUSED : Result.SILENT;
  }
}
