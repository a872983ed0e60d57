package io.gossip.spring.clients;

import io.gossip.spring.diagnostics.InstanceLostException;
import org.jspecify.annotations.Nullable;

/** The attempts of a call for which a thread waits. It is open while the thread is in the call. */
final class BlockingAttempts extends Attempts implements AutoCloseable {

  /** Sends a call through the load balancer. */
  interface Sender<T, E extends Throwable> {
    T send() throws E;
  }

  private static final ThreadLocal<@Nullable BlockingAttempts> OF_THREAD = new ThreadLocal<>();

  /** The call in whose interceptor this one is made. */
  private final @Nullable BlockingAttempts outer = OF_THREAD.get();

  private @Nullable Interruption interruption;

  private BlockingAttempts() {}

  static BlockingAttempts open() {
    BlockingAttempts attempts = new BlockingAttempts();
    OF_THREAD.set(attempts);
    return attempts;
  }

  static @Nullable BlockingAttempts current() {
    return OF_THREAD.get();
  }

  /** Sends a call until an instance may have received it, or no repeat is allowed. */
  <T, E extends Throwable> T send(Sender<T, E> sender) throws E, InstanceLostException {
    while (true) {
      try {
        return sender.send();
      } catch (Exception e) {
        throwIfLost(e);
        if (!repeats()) {
          throw e;
        }
      }
    }
  }

  /** Returns whether the last attempt was interrupted from here. */
  boolean wasInterrupted() {
    return interruption != null && interruption.lost() != null;
  }

  /** Throws the reason if the last attempt has failed because it was interrupted from here. */
  void throwIfLost(Exception failure) throws InstanceLostException {
    stopWatching();
    InstanceLostException lost = interruption == null ? null : interruption.lost();
    if (lost != null) {
      lost.fillInStackTrace(); // that of the caller
      lost.addSuppressed(failure);
      throw lost;
    }
  }

  @Override
  void watch(Attempt attempt) {
    interruption = Interruption.begin(attempt, () -> {});
  }

  @Override
  public void stopWatching() {
    if (interruption != null) {
      interruption.close();
    }
  }

  @Override
  public void close() {
    stopWatching();
    OF_THREAD.set(
        outer); // an empty entry holds no class, and costs less than a new one for each call
  }
}
