package io.gossip.spring.message;

import io.gossip.membership.OneLine;
import io.gossip.message.ReceivedMessage;
import io.gossip.swim.TokenBucket;
import java.util.HashSet;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Counts the messages that a listener has not handled, and logs a limited number. Thread-safe. */
final class DeliveryLog {

  /** Greatest number of unknown names that are remembered. They come from the network. */
  private static final int MAX_NAMES = 100;

  private static final Logger log = LoggerFactory.getLogger(DeliveryLog.class);

  private final long createdAt = System.nanoTime();
  private final Set<String> unknownNames = new HashSet<>();
  private final TokenBucket unreadableLines = tenAMinute();
  private final TokenBucket failureLines = tenAMinute();
  private long unknown;
  private long unreadable;
  private long failures;

  /** Logs no warning, because each application gets the messages that are meant for others. */
  synchronized void unknown(ReceivedMessage message) {
    unknown++;
    if (unknownNames.size() < MAX_NAMES && unknownNames.add(message.name())) {
      log.info(
          "Message {} is ignored, because no listener of this application is for a @ClusterMessage"
              + " record with that name. To receive it, add an @EventListener for such a record. {}",
          message,
          unknownNames.size() < MAX_NAMES
              ? "Further messages with that name are only counted"
              : "Further unknown names are only counted");
    }
  }

  synchronized void unreadable(ReceivedMessage message, Throwable cause) {
    unreadable++;
    if (unreadableLines.take(System.nanoTime() - createdAt, 1)) {
      // The cause can quote the payload, which must not begin a line of the log.
      log.warn(
          "Message {} cannot be read, and listeners get a MessagesMissedEvent instead. Make the"
              + " records of both applications agree, or give the changed one a new name. Cause:"
              + " {}",
          message,
          cause.toString().replaceAll("[\\p{C}\\p{Z}]+", " "));
    }
  }

  synchronized void listenerFailed(Object subject, Throwable cause) {
    failures++;
    if (failureLines.take(System.nanoTime() - createdAt, 1)) {
      log.error(
          "A listener threw an exception on {}, and does not get it again. Other listeners are"
              + " still called. Correct the listener in the stack trace",
          subject,
          OneLine.trace(cause));
    }
  }

  synchronized long unknownCount() {
    return unknown;
  }

  synchronized long unreadableCount() {
    return unreadable;
  }

  synchronized long failureCount() {
    return failures;
  }

  private static TokenBucket tenAMinute() {
    return new TokenBucket(10, 10.0 / 60);
  }
}
