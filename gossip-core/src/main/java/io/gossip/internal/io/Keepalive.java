package io.gossip.internal.io;

import io.netty.channel.Channel;
import io.netty.channel.ChannelConfig;
import io.netty.channel.ChannelException;
import io.netty.channel.ChannelOption;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The TCP keepalive of a stream that may be silent for any length of time. Firewalls, NATs and
 * cloud networks forget a connection after some minutes of silence; keepalive packets prevent this.
 * They also end a stream that was forgotten nevertheless, or whose other end is gone without
 * closing it.
 *
 * <p>Both ends send keepalive packets, because only its own kernel can tell a process that a stream
 * has ended. The end that opened the stream sends them more often, which is enough for the network
 * in between. The other end sends one before four minutes are over, for streams that a node without
 * keepalive has opened. A packet and its answer take 144 bytes over IPv6 and 104 over IPv4: 10 and
 * 7 bytes a second for a member with three streams of its own and three of others.
 *
 * @param idleSeconds silence after which the kernel sends a keepalive packet
 */
record Keepalive(int idleSeconds) {

  /** For the end that opened the stream. */
  static final Keepalive OPENER = new Keepalive(55);

  /** For the end that accepted it. */
  static final Keepalive ACCEPTOR = new Keepalive(210);

  /** Time between keepalive packets that are not answered. */
  static final int INTERVAL_SECONDS = 10;

  /** Number of keepalive packets without an answer that ends the stream. */
  static final int MAX_UNANSWERED = 3;

  private static final Logger log = LoggerFactory.getLogger(Keepalive.class);

  /**
   * Switches the keepalive on. Where the times cannot be set, those of the operating system apply.
   */
  void applyTo(Channel channel) {
    ChannelConfig config = channel.config();
    try {
      config.setOption(ChannelOption.SO_KEEPALIVE, true);
      for (ChannelOption<?> option : config.getOptions().keySet()) {
        set(config, option);
      }
    } catch (ChannelException e) {
      log.debug("Cannot switch on the keepalive of {}", channel, e); // it has just been closed
    }
  }

  /**
   * Sets one of the times. Finds it by name, because epoll and the JDK have different option
   * objects.
   */
  @SuppressWarnings("unchecked") // all three are numbers in both
  private void set(ChannelConfig config, ChannelOption<?> option) {
    String name = option.name().substring(option.name().indexOf('#') + 1);
    int value =
        switch (name) {
          case "TCP_KEEPIDLE" -> idleSeconds;
          case "TCP_KEEPINTERVAL", "TCP_KEEPINTVL" -> INTERVAL_SECONDS;
          case "TCP_KEEPCOUNT", "TCP_KEEPCNT" -> MAX_UNANSWERED;
          default -> 0;
        };
    if (value > 0) {
      config.setOption((ChannelOption<Integer>) option, value);
    }
  }
}
