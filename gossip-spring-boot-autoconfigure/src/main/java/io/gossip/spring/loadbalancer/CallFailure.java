package io.gossip.spring.loadbalancer;

import io.gossip.spring.loadbalancer.clients.Requests;
import io.gossip.spring.service.StatusCause;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.ConnectException;
import java.net.NoRouteToHostException;
import java.net.PortUnreachableException;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.nio.channels.ClosedByInterruptException;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.UnresolvedAddressException;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.TimeoutException;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpMethod;

/**
 * The kinds of failed calls, by their meaning for the instance that was called. A kind is no proof
 * that a request was not sent: for a POST, its client has to give one.
 */
enum CallFailure {
  /** The connection could not be opened. */
  UNREACHABLE,
  /** The connection broke, or no answer came in time: the instance may be gone. */
  BROKEN,
  /** The caller itself ended the call, and not because of a timeout. */
  CANCELLED,
  /** Anything else, such as an error status that an interceptor has made an exception. */
  OTHER;

  private static final int MAX_CAUSES = 20;
  private static final Set<String> SOCKETS = Set.of("java.net.Socket", "sun.nio.ch.SocketAdaptor");

  /** The exceptions of Reactor Netty and of Apache's client. */
  private static final Pattern FULL_POOL =
      Pattern.compile("^PoolAcquire|^ConnectionRequestTimeout");

  /** Reactor Netty gives up so when two connections of its pool in a row have just been closed. */
  private static final Pattern CLOSED_IN_POOL = Pattern.compile("Error while acquiring from \\S+");

  /**
   * Returns the kind of a failure. Checks all causes, the outermost first, because HTTP clients
   * wrap them in many ways.
   */
  static CallFailure of(@Nullable Throwable thrown) {
    Throwable cause = thrown;
    CallFailure found = OTHER;
    boolean timedOut = false;
    for (int i = 0; cause != null && i < MAX_CAUSES; i++) {
      if (isCancelled(cause)) {
        return timedOut ? BROKEN : CANCELLED; // clients cancel calls that take too long
      }
      timedOut |= isTimeout(cause);
      if (isUnreachable(cause)) {
        return wasSentBefore(cause) ? BROKEN : UNREACHABLE;
      }
      if (cause instanceof IOException || isTimeout(cause)) {
        found = BROKEN;
      }
      cause = cause.getCause();
    }
    return found;
  }

  /** Returns whether an open connection has failed, and no timeout was the reason. */
  static boolean isDropped(@Nullable Throwable thrown) {
    return of(thrown) == BROKEN
        && causes(thrown)
            .noneMatch(each -> isTimeout(each) || each instanceof InterruptedIOException);
  }

  /** Returns whether a failure to connect says that it was at this address. */
  static boolean names(@Nullable Throwable thrown, String host, int port) {
    String anyHost =
        host.contains(":") ? "" : "(?<![\\w.-])" + Pattern.quote(host); // IPv6 has many forms
    Pattern address = Pattern.compile(anyHost + "(/\\S*)?:" + port + "(?!\\d)");
    return causes(thrown)
        .filter(each -> isUnreachable(each) && each.getMessage() != null)
        .anyMatch(each ->
            each instanceof UnknownHostException
                ? String.valueOf(each.getMessage()).contains(host)
                : address.matcher(String.valueOf(each.getMessage())).find());
  }

  /**
   * Returns whether a refusal may be that of the client's own second try. Those of the JDK and of
   * Apache make one when the connection of an idempotent request breaks, and keep no trace of the
   * first.
   */
  static boolean mayBeSecondTry(@Nullable Throwable thrown, @Nullable HttpMethod method) {
    Throwable refusal = causes(thrown).filter(CallFailure::isUnreachable).findFirst().orElse(null);
    if (!(refusal instanceof ConnectException)
        || method == null
        || !Requests.isIdempotent(method.name())) {
      return false;
    }
    return isApachesRefusal(refusal)
        || Stream.of(refusal.getStackTrace())
            .anyMatch(frame -> frame.getClassName().startsWith("jdk.internal.net.http."));
  }

  private static boolean isApachesRefusal(Throwable cause) {
    return cause.getClass().getSimpleName().equals("HttpHostConnectException");
  }

  /** Returns what went wrong. It leaves out outer messages, which contain the URL. */
  static String describe(@Nullable Throwable thrown) {
    if (of(thrown) == UNREACHABLE) {
      return whyUnreachable(thrown);
    }
    List<String> names = causes(thrown).map(each -> each.getClass().getSimpleName()).toList();
    if (names.stream().anyMatch(FULL_POOL.asPredicate())) {
      return "this application's pool of connections is full";
    }
    return names.isEmpty() ? "no answer" : names.get(names.size() - 1);
  }

  private static Stream<Throwable> causes(@Nullable Throwable thrown) {
    return Stream.iterate(thrown, Objects::nonNull, Throwable::getCause).limit(MAX_CAUSES);
  }

  /**
   * {@code HttpURLConnection} and OkHttp connect again by themselves when a connection breaks.
   * Jetty only suppresses the same refusal again, which the stream of the body has thrown.
   */
  private static boolean wasSentBefore(Throwable cause) {
    return Stream.of(cause.getStackTrace())
            .anyMatch(frame -> frame.getMethodName().equals("parseHTTP"))
        || Stream.of(cause.getSuppressed())
            .anyMatch(each ->
                each instanceof IOException
                    && !isUnreachable(each)
                    && !cause.toString().equals(each.getMessage()));
  }

  private static String whyUnreachable(@Nullable Throwable thrown) {
    Throwable cause = thrown;
    String text = "no connection";
    for (int i = 0; cause != null && i < MAX_CAUSES; i++, cause = cause.getCause()) {
      if (cause instanceof UnknownHostException || cause instanceof UnresolvedAddressException) {
        return "its host name does not resolve";
      }
      if (wasClosedInPool(cause)) {
        text = "no connection (those in the pool were closed)";
      } else if (isUnreachable(cause) && cause.getMessage() != null) {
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
        // Those of Netty, of the gateway and of java.net.http have no common class.
        || cause.getClass().getName().endsWith("TimeoutException");
  }

  private static boolean isUnreachable(Throwable cause) {
    return cause instanceof ConnectException
        || cause instanceof NoRouteToHostException
        || cause instanceof PortUnreachableException
        || cause instanceof UnknownHostException
        || cause.getClass().getSimpleName().contains("ConnectTimeout") // the JDK's and Apache's
        || (cause instanceof SocketTimeoutException && wasThrownWhileConnecting(cause))
        || wasClosedInPool(cause);
  }

  private static boolean wasClosedInPool(Throwable cause) {
    return cause.getClass() == IOException.class
        && CLOSED_IN_POOL.matcher(String.valueOf(cause.getMessage())).matches();
  }

  /**
   * Returns whether a timeout happened while connecting. {@code HttpURLConnection}, OkHttp and
   * Jetty use one class for all timeouts, so the place tells: {@code Socket.connect}, or Jetty's
   * task {@code ManagedSelector$Connect}.
   */
  private static boolean wasThrownWhileConnecting(Throwable timeout) {
    return Stream.of(timeout.getStackTrace())
        .anyMatch(frame ->
            (SOCKETS.contains(frame.getClassName()) && frame.getMethodName().equals("connect"))
                || frame.getClassName().endsWith(".ManagedSelector$Connect"));
  }
}
