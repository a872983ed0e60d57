package io.gossip.spring.revocation;

import io.gossip.spring.service.StatusCause;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/** The failures of a task that is repeated. Counts all, and logs only the first of a series. */
final class Failures {

  private static final Logger log = LoggerFactory.getLogger(Failures.class);

  private final String subject;
  private final String remedy;
  private @Nullable String problem;
  private long count;

  Failures(String subject, String remedy) {
    this.subject = subject;
    this.remedy = remedy;
  }

  synchronized void failed(Throwable cause) {
    Level level = problem == null ? Level.WARN : Level.DEBUG;
    count++;
    problem = subject + " fails (" + StatusCause.plain(cause.toString()) + "). " + remedy;
    log.atLevel(level).setCause(log.isDebugEnabled() ? cause : null).log(problem);
  }

  synchronized void succeeded() {
    if (problem != null) {
      log.info("{} works again", subject);
    }
    problem = null;
  }

  /** Returns what is wrong, with the remedy; {@code null} if the last run has succeeded. */
  synchronized @Nullable String problem() {
    return problem;
  }

  synchronized long count() {
    return count;
  }
}
