package io.gossip.spring.loadbalancer.clients;

import io.gossip.spring.loadbalancer.portcheck.Wait;
import java.io.Closeable;
import java.io.IOException;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** The attempts of a call for which a thread waits. It is open while the thread is in the call. */
final class BlockingAttempts extends Attempts implements AutoCloseable {

  /** Sends a call. */
  interface Sender<T, E extends Throwable> {
    T send() throws E;
  }

  /** What a {@link WatchedRequestFactory} has seen of an attempt that is not safe. */
  enum Delivery {
    UNSEEN,
    UNSENT,
    MAY_HAVE_ARRIVED
  }

  private static final ThreadLocal<@Nullable BlockingAttempts> OF_THREAD = new ThreadLocal<>();

  /** The call in whose interceptor this one is made. */
  private final @Nullable BlockingAttempts outer = OF_THREAD.get();

  private @Nullable Wait wait;
  private Delivery delivery = Delivery.UNSEEN;

  private BlockingAttempts() {}

  static BlockingAttempts open() {
    BlockingAttempts attempts = new BlockingAttempts();
    OF_THREAD.set(attempts);
    return attempts;
  }

  static @Nullable BlockingAttempts current() {
    return OF_THREAD.get();
  }

  /**
   * Sends a call until it reaches its instance, or no repeat is allowed.
   *
   * @param sender goes through the load balancer
   * @param isUnsent returns whether the request is proved to be unsent
   */
  <T extends Closeable> T send(
      String method, Sender<T, IOException> sender, BooleanSupplier isUnsent) throws IOException {
    while (true) {
      T answer;
      try {
        answer = sender.send();
      } catch (IOException | RuntimeException e) {
        if (retries(method, isUnsent.getAsBoolean() ? Sent.NEVER : Sent.PERHAPS)) {
          continue;
        }
        throw e;
      }
      if (!wasMisdirected() || !retries(method, Sent.NEVER)) {
        return answer;
      }
      answer.close();
    }
  }

  /** Runs the client of the last attempt, and {@linkplain Interruption ends} it if that is lost. */
  <T> T interruptibly(Sender<T, IOException> client) throws IOException {
    return wait == null ? client.send() : Interruption.during(wait, client);
  }

  Delivery delivery() {
    return delivery;
  }

  /** Notes a request of the last attempt. An interceptor may send several. */
  void noteRequest(boolean isUnsent) {
    delivery =
        isUnsent && delivery != Delivery.MAY_HAVE_ARRIVED
            ? Delivery.UNSENT
            : Delivery.MAY_HAVE_ARRIVED;
  }

  /** Even a call that cannot be ended has the port of a suspect tried. */
  @Override
  void watch(Attempt attempt) {
    wait = attempt.watch();
    delivery = Delivery.UNSEEN;
  }

  @Override
  public void stopWatching() {
    if (wait != null) {
      wait.close();
      wait = null;
    }
  }

  @Override
  public void close() {
    stopWatching();
    // An empty entry holds no class, and costs less than a new one for each call.
    OF_THREAD.set(outer);
  }
}
