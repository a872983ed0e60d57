package io.gossip.spring.seeds;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLTimeoutException;
import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import org.slf4j.LoggerFactory;

/**
 * A login that ends also if its driver has no {@linkplain LoginTimeouts timeout}. It runs in a
 * virtual thread, whose interruption closes the socket at which it waits.
 */
final class LimitedLogin {

  private static final Duration LIMIT = Duration.ofSeconds(30);

  private LimitedLogin() {}

  static Connection open(Callable<Connection> connect) throws SQLException {
    FutureTask<Connection> login = new FutureTask<>(connect);
    Thread thread = Thread.ofVirtual().name("gossip-seed-login").start(login);
    boolean wasAborted = false;
    try {
      while (!thread.join(LIMIT)) {
        if (isWaiting(thread)) {
          thread.interrupt();
          wasAborted = true;
        }
      }
      return login.get();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      Thread.ofVirtual().name("gossip-seed-login").start(() -> discard(login));
      throw new SQLException("The login at the database of the seed table was interrupted", e);
    } catch (ExecutionException e) {
      if (wasAborted) {
        throw new SQLTimeoutException(
            "The database of the seed table has not answered a login for "
                + LIMIT.toSeconds()
                + " s",
            e.getCause());
      }
      switch (e.getCause()) {
        case SQLException failure -> throw failure;
        case RuntimeException failure -> throw failure;
        case null, default -> throw new SQLException(e.getCause());
      }
    }
  }

  /** A thread that runs may read the files of an embedded database, which an interrupt closes. */
  private static boolean isWaiting(Thread thread) {
    Thread.State state = thread.getState();
    return state == Thread.State.WAITING || state == Thread.State.TIMED_WAITING;
  }

  private static void discard(FutureTask<Connection> login) {
    try {
      login.get().close();
    } catch (InterruptedException | ExecutionException | SQLException e) {
      LoggerFactory.getLogger(LimitedLogin.class).debug("An abandoned login has failed", e);
    }
  }
}
