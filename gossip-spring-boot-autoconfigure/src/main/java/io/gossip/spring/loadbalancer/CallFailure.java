package io.gossip.spring.loadbalancer;

import io.gossip.spring.service.StatusCause;
import java.io.IOException;
import java.net.ConnectException;
import java.net.NoRouteToHostException;
import java.net.PortUnreachableException;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.nio.channels.ClosedByInterruptException;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.UnresolvedAddressException;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The kinds of failed calls, by their meaning for the instance that was called. */
enum CallFailure {
  /** The connection could not be opened. */
  UNREACHABLE,
  /** The connection broke, or no answer came in time: the instance may be gone. */
  BROKEN,
  /** The instance was there, or the failure had nothing to do with it. */
  NONE;

  private static final int MAX_CAUSES = 20;
  private static final Set<String> SOCKETS = Set.of("java.net.Socket", "sun.nio.ch.SocketAdaptor");

  /**
   * Returns the kind of a failure. Checks all causes, the outermost first, because HTTP clients
   * wrap them in many ways.
   */
  static CallFailure of(@Nullable Throwable thrown) {
    Throwable cause = thrown;
    CallFailure found = NONE;
    boolean timedOut = false;
    for (int i = 0; cause != null && i < MAX_CAUSES; i++) {
      if (isCancelled(cause)) {
        return timedOut ? BROKEN : NONE; // clients cancel calls that take too long
      }
      timedOut |= isTimeout(cause);
      if (isUnreachable(cause)) {
        return UNREACHABLE;
      }
      if (cause instanceof IOException
          || cause instanceof TimeoutException
          || cause.getClass().getName().endsWith(".ReadTimeoutException")) { // Netty's
        found = BROKEN;
      }
      cause = cause.getCause();
    }
    return found;
  }

  /** Returns whether the caller itself ended the call, and not because of a time-out. */
  static boolean isCancellation(@Nullable Throwable thrown) {
    return of(thrown) == NONE
        && Stream.iterate(thrown, Objects::nonNull, Throwable::getCause)
            .limit(MAX_CAUSES)
            .anyMatch(CallFailure::isCancelled);
  }

  /** Returns why no connection was opened. It leaves out outer messages, which contain the URL. */
  static String describe(@Nullable Throwable thrown) {
    Throwable cause = thrown;
    String text = "no connection";
    for (int i = 0; cause != null && i < MAX_CAUSES; i++, cause = cause.getCause()) {
      if (cause instanceof UnknownHostException || cause instanceof UnresolvedAddressException) {
        return "its host name does not resolve";
      }
      if (isUnreachable(cause) && cause.getMessage() != null) {
        text = "no connection (" + StatusCause.plain(cause.getMessage()) + ")";
      } else if (cause instanceof ClosedChannelException) { // all that the JDK's client keeps of it
        text = "no connection (refused by its host)";
      }
    }
    return text;
  }

  /**
   * Returns whether the call was cancelled or interrupted. The exceptions that an HTTP client puts
   * around that have no meaning of their own.
   */
  private static boolean isCancelled(Throwable cause) {
    return cause instanceof InterruptedException
        || cause instanceof CancellationException
        || cause instanceof ClosedByInterruptException;
  }

  private static boolean isTimeout(Throwable cause) {
    return cause instanceof TimeoutException
        // By its name, because a runtime need not have the module java.net.http.
        || cause.getClass().getName().equals("java.net.http.HttpTimeoutException");
  }

  private static boolean isUnreachable(Throwable cause) {
    return cause instanceof ConnectException
        || cause instanceof NoRouteToHostException
        || cause instanceof PortUnreachableException
        || cause instanceof UnknownHostException
        || cause.getClass().getSimpleName().contains("ConnectTimeout") // the JDK's and Apache's
        || (cause instanceof SocketTimeoutException && wasThrownWhileConnecting(cause));
  }

  /**
   * Returns whether a time-out happened while connecting. {@code HttpURLConnection}, OkHttp and
   * Jetty use one class for all time-outs, so the place tells: {@code Socket.connect}, or Jetty's
   * task {@code ManagedSelector$Connect}.
   */
  private static boolean wasThrownWhileConnecting(Throwable timeout) {
    return Stream.of(timeout.getStackTrace())
        .anyMatch(
            frame ->
                (SOCKETS.contains(frame.getClassName()) && frame.getMethodName().equals("connect"))
                    || frame.getClassName().endsWith(".ManagedSelector$Connect"));
  }
}
