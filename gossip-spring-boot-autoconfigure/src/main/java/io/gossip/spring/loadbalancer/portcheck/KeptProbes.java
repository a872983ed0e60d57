package io.gossip.spring.loadbalancer.portcheck;

import io.gossip.spring.loadbalancer.calls.Callee;
import io.gossip.spring.loadbalancer.portcheck.PortProbe.Result;
import java.io.IOException;
import java.net.SocketOption;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;

/**
 * Probes ports again and again, with at most one connection in the backlog of each. Not
 * thread-safe.
 */
final class KeptProbes {

  /*
   * A paused process accepts nothing. A new connection in each round would fill its backlog, and
   * its host would then seem silent. So a connection is kept, and stands for an open port until it
   * ends. A server that runs closes it at once, because its output is shut down. If the host
   * vanishes, TCP keepalive ends it within four seconds.
   */

  /** Found by name, because a runtime may lack the module {@code jdk.net}. */
  private static final Map<String, Integer> KEEPALIVE =
      Map.of("TCP_KEEPIDLE", 1, "TCP_KEEPINTERVAL", 1, "TCP_KEEPCOUNT", 3);

  private final Map<Callee, SocketChannel> kept = new HashMap<>();

  /** Returns the result for each instance, and closes the connections to all others. */
  Map<Callee, Result> check(Collection<Callee> instances) {
    kept.entrySet()
        .removeIf(each -> {
          boolean isOver = !instances.contains(each.getKey()) || hasEnded(each.getValue());
          if (isOver) {
            close(each.getValue());
          }
          return isOver;
        });
    Map<Callee, Result> results =
        PortProbe.check(
            instances.stream().filter(each -> !kept.containsKey(each)).toList(),
            Rounds.TIMEOUT,
            this::keep);
    kept.keySet().forEach(each -> results.put(each, Result.OPEN));
    return results;
  }

  private boolean keep(Callee instance, SocketChannel channel) {
    try {
      for (SocketOption<?> option : channel.supportedOptions()) {
        setKeepalive(channel, option);
      }
      channel.setOption(StandardSocketOptions.SO_KEEPALIVE, true).shutdownOutput();
      kept.put(instance, channel);
      return true;
    } catch (IOException e) {
      return false;
    }
  }

  private static <T> void setKeepalive(SocketChannel channel, SocketOption<T> option)
      throws IOException {
    Integer value = KEEPALIVE.get(option.name());
    if (value != null) {
      channel.setOption(option, option.type().cast(value));
    }
  }

  private static boolean hasEnded(SocketChannel channel) {
    try {
      return channel.read(ByteBuffer.allocate(1)) != 0;
    } catch (IOException e) {
      return true;
    }
  }

  private static void close(SocketChannel channel) {
    try {
      channel.close();
    } catch (IOException _) {
      // It counts as closed all the same.
    }
  }
}
