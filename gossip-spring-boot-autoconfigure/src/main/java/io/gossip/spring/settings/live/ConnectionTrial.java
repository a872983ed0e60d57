package io.gossip.spring.settings.live;

import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.springframework.util.ClassUtils;

/** Lets a new data source connect, which otherwise notices a wrong URL only at its first use. */
public final class ConnectionTrial {

  /** Some pools would try for ever. */
  private static final int PATIENCE_SECONDS = 10;

  private static final boolean HAS_JDBC = ClassUtils.isPresent("javax.sql.DataSource", null);

  private ConnectionTrial() {}

  /** Returns whether a bean is a data source. */
  public static boolean appliesTo(@Nullable Object bean) {
    return HAS_JDBC && bean instanceof DataSource;
  }

  /** Throws if this bean is a data source and gets no connection. */
  public static void run(Object bean) {
    if (!appliesTo(bean)) {
      return;
    }
    DataSource source = (DataSource) bean;
    boolean isKnown = KnownPools.isUnstarted(bean);
    try {
      connect(source::getConnection, PATIENCE_SECONDS);
    } catch (ExecutionException | TimeoutException e) {
      // One that routes by tenant throws an unchecked exception outside a request.
      if (isKnown || !(e.getCause() instanceof RuntimeException)) {
        throw new IllegalStateException("the data source gets no connection", e);
      }
    }
  }

  /** Opens and closes a connection on another thread, which may never return. */
  static void connect(Callable<AutoCloseable> open, int seconds)
      throws ExecutionException, TimeoutException {
    FutureTask<Boolean> trial =
        new FutureTask<>(() -> {
          open.call().close();
          return true;
        });
    Thread thread = new Thread(trial, "gossip-settings-connection");
    thread.setDaemon(true);
    thread.start();
    try {
      trial.get(seconds, TimeUnit.SECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } finally {
      trial.cancel(true);
    }
  }
}
