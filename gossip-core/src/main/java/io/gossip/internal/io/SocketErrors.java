package io.gossip.internal.io;

import io.netty.channel.ConnectTimeoutException;
import io.netty.channel.unix.Errors;
import java.io.IOException;
import java.net.BindException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.channels.DatagramChannel;
import java.time.Duration;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Tells the errors of sockets apart. Their messages come from the operating system, in its
 * language, so no word in them is relied on.
 */
enum SocketErrors {

  /** The JDK has one class for several errors, and does not keep their numbers. */
  NIO {
    // No kernel gives a connection up sooner. Windows takes two seconds to report a refusal.
    private static final Duration LATEST_REFUSAL = Duration.ofMillis(2_500);

    @Override
    boolean isRefused(Throwable cause, Duration waited) {
      // The class stands for a refusal, and for the timeouts of the kernel and of Netty.
      return cause instanceof ConnectException
          && !(cause instanceof ConnectTimeoutException)
          && waited.compareTo(LATEST_REFUSAL) < 0;
    }

    @Override
    boolean isInUse(Throwable cause, @Nullable InetAddress host) {
      // The class also stands for a forbidden port, and for an address of another machine.
      return cause instanceof BindException && Objects.equals(cause.getMessage(), inUse(host));
    }

    // Binds one port twice, and returns what this system says about it.
    private @Nullable String inUse(@Nullable InetAddress host) {
      try (DatagramChannel first = DatagramChannel.open();
          DatagramChannel second = DatagramChannel.open()) {
        first.bind(new InetSocketAddress(host, 0));
        try {
          second.bind(first.getLocalAddress());
          return null;
        } catch (BindException e) {
          return e.getMessage();
        }
      } catch (IOException e) {
        return null; // no port of this address can be used
      }
    }
  },

  /** Netty's native transport keeps the numbers of Linux. */
  EPOLL {
    private static final int EADDRINUSE = 98;

    @Override
    boolean isRefused(Throwable cause, Duration waited) {
      // Here the number is only in the message, so Netty is asked how it writes this error.
      String refused = Errors.newIOException("", Errors.ERROR_ECONNREFUSED_NEGATIVE).getMessage();
      return cause instanceof ConnectException
          && String.valueOf(cause.getMessage()).contains(String.valueOf(refused));
    }

    @Override
    boolean isInUse(Throwable cause, @Nullable InetAddress host) {
      return cause instanceof Errors.NativeIoException error && error.expectedErr() == -EADDRINUSE;
    }
  };

  /**
   * Returns whether a connection failed because no process listens at the other end.
   *
   * @param waited the time from the attempt to its failure
   */
  abstract boolean isRefused(Throwable cause, Duration waited);

  /**
   * Returns whether a socket could not be bound because another one has the port.
   *
   * @param host the address that was wanted; {@code null} for all addresses
   */
  abstract boolean isInUse(Throwable cause, @Nullable InetAddress host);
}
