package io.gossip.spring.number;

import io.gossip.Numbers;
import io.gossip.membership.OneLine;
import java.time.Duration;
import java.util.concurrent.Executor;
import java.util.function.DoubleSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A number of this application. At most one reading of its supplier is under way, so a supplier
 * that blocks holds one thread and delays no other number. Thread-safe.
 */
final class OwnNumber {

  static final Duration TIMEOUT = Duration.ofSeconds(2);

  /** How long a meter may be missing without a warning, and the least time between warnings. */
  static final Duration QUIET = Duration.ofMinutes(1);

  private static final Logger log = LoggerFactory.getLogger(OwnNumber.class);

  private final String name;
  private final Numbers numbers;

  private @Nullable DoubleSupplier supplier;
  private boolean reading;

  /** Whether the result of the reading under way is still wanted. */
  private boolean wanted;

  private long readingSince;
  private @Nullable String problem;
  private long problemSince;
  private boolean problemLogged;
  private @Nullable Long loggedAt;
  private long failures;

  OwnNumber(String name, Numbers numbers) {
    this.name = name;
    this.numbers = numbers;
  }

  synchronized void set(double value, @Nullable DoubleSupplier newSupplier) {
    numbers.set(name, value);
    supplier = newSupplier;
    wanted = false;
    problem = null;
  }

  /** Drops a value that was read, because no further one follows. */
  synchronized void pause() {
    if (supplier != null) {
      set(Double.NaN, supplier);
    }
  }

  /** Starts a reading, or drops the value if the previous reading takes too long. */
  synchronized void sample(long now, Executor readers) {
    DoubleSupplier source = supplier;
    if (source == null) {
      return;
    }
    if (!reading) {
      wanted = true;
      readingSince = now;
      reading = true;
      try {
        readers.execute(() -> read(now, source));
      } catch (OutOfMemoryError e) {
        reading = false; // or the number would never be read again
        throw e;
      }
    } else if (now - readingSince > TIMEOUT.toNanos()) {
      failures += wanted ? 1 : 0;
      wanted = false;
      drop(now, "reading it takes more than 2 s: use a meter or supplier that does not block");
      warn(now, null);
    }
  }

  synchronized NumberStatus status() {
    return new NumberStatus(name, problem, failures);
  }

  private void read(long now, DoubleSupplier source) {
    try {
      finish(now, source.getAsDouble(), null);
    } catch (Throwable e) { // the application's code
      finish(now, Double.NaN, e);
    }
  }

  private synchronized void finish(long now, double value, @Nullable Throwable failure) {
    reading = false;
    if (!wanted) {
      return;
    }
    if (failure == null) {
      numbers.set(name, value);
      problem = null;
    } else if (failure instanceof NoValueException) {
      drop(now, String.valueOf(failure.getMessage()));
      if (now - problemSince >= QUIET.toNanos()) { // many meters appear with their first use
        warn(now, null);
      }
    } else {
      failures++;
      drop(now, "reading it throws " + failure.getClass().getName());
      warn(now, failure);
    }
  }

  private void drop(long now, String reason) {
    numbers.set(name, Double.NaN);
    if (problem == null) {
      problemSince = now;
      problemLogged = false;
    }
    problem = reason;
  }

  private void warn(long now, @Nullable Throwable cause) {
    if (!problemLogged && (loggedAt == null || now - loggedAt >= QUIET.toNanos())) {
      problemLogged = true;
      loggedAt = now;
      log.warn("Number " + name + " has no value, because " + OneLine.of(problem), cause);
    }
  }
}
