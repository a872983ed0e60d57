package io.gossip.spring.lifecycle;

import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.context.ApplicationContext;

/**
 * Decides when the application's service is announced and when it leaves. It is announced as soon
 * as the web server listens or, without a web server, when the application is ready. It leaves
 * once, as soon as the application begins to close.
 */
public final class ServiceAnnouncement {

  private final LocalService service;
  private final Supplier<ServiceAnnouncer> announcer;

  private final AtomicBoolean announced = new AtomicBoolean();
  private final AtomicBoolean left = new AtomicBoolean();

  /** The context whose web server is announced. It may be a child of the node's context. */
  private volatile @Nullable ApplicationContext served;

  /**
   * Whether the service left while its web server kept running. It can then return without an event
   * of the web server.
   */
  private volatile boolean paused;

  /** Held while other registries are told, so that the latest state is told last. */
  private final Object othersLock = new Object();

  private volatile @Nullable Boolean readiness;
  private volatile boolean refusing;

  /** Creates the announcement. The announcer is looked up when it is first needed. */
  public ServiceAnnouncement(LocalService service, Supplier<ServiceAnnouncer> announcer) {
    this.service = service;
    this.announcer = announcer;
  }

  void nodeStarted() {
    left.set(false);
    service.nodeStarted();
  }

  void webServer(int port, ApplicationContext context) {
    served = context;
    if (left.compareAndSet(true, false)) {
      service.endLeaving();
    }
    service.webServer(port);
    announced.set(true);
    announcer.get().announce();
  }

  void serving(boolean ready) {
    if ((ready || paused) && announced.compareAndSet(false, true)) {
      announcer.get().announce();
    }
    service.serving();
    synchronized (othersLock) {
      if (refusing) { // other registries list it since the web server has started
        announcer.get().readiness(false);
      }
    }
  }

  void readiness(boolean accepting) {
    if (accepting && announced.compareAndSet(false, true)) {
      announcer.get().announce();
    }
    service.readiness(accepting);
    readiness = accepting;
    updateOtherRegistries();
  }

  /** Sets why the service must get no calls; {@code null} ends that. Never blocks. */
  public void refuse(@Nullable String cause) {
    refusing = cause != null;
    service.refuse(cause);
  }

  /** Tells other registries whether the service may be called, and waits for them. */
  public void updateOtherRegistries() {
    synchronized (othersLock) {
      Boolean isReady = readiness;
      if (isReady != null && !(isReady && left.get())) {
        announcer.get().readiness(isReady && !refusing);
      }
    }
  }

  /**
   * Returns whether calls may arrive, and are answered, while the application closes. A servlet
   * container has stopped answering by then.
   */
  boolean isCalled() {
    return service.isAnnounced()
        && service.wasCallable()
        && service.record().hasPort()
        && !service.isInContainer();
  }

  /** Returns whether the service is called at the web server of this context. */
  boolean isServedBy(ApplicationContext context) {
    return context.equals(served);
  }

  /**
   * Lets the service leave, because the application closes.
   *
   * @return {@code false} if it had left before
   */
  boolean leave() {
    boolean isFirst = left.compareAndSet(false, true);
    if (isFirst) {
      announcer.get().leave(service::leave);
      paused = announced.getAndSet(false);
    }
    return isFirst;
  }
}
