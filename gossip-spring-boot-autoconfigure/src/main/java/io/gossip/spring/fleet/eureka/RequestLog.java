package io.gossip.spring.fleet.eureka;

import io.gossip.membership.OneLine;
import io.gossip.spring.service.StatusCause;
import io.gossip.swim.TokenBucket;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpRequest;
import java.util.EnumSet;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.core.NestedExceptionUtils;

/**
 * Counts the outcomes of requests, and logs refused registrations: most clients show only the
 * status.
 */
final class RequestLog {
  private static final Logger log = LoggerFactory.getLogger(RequestLog.class);

  private final Map<Outcome, Long> counts = new ConcurrentHashMap<>();
  private final long startedAt = System.nanoTime();
  private final TokenBucket lines = new TokenBucket(10, 1.0 / 60);

  private final TokenBucket linesOfPasswords = new TokenBucket(1, 1.0 / 60);

  void add(Outcome outcome) {
    counts.merge(outcome, 1L, Long::sum);
  }

  void add(HttpRequest request, String client, Reply reply) {
    add(reply.outcome);
    if (reply.outcome == Outcome.UNAUTHORIZED
        && linesOfPasswords.take(System.nanoTime() - startedAt, 1)) {
      log.warn(
          "{} asks at the Eureka port without the right gossip.eureka.username and password. Check the URL in that client. This is logged once a minute at most",
          client);
    }
    boolean isRefused =
        EnumSet.of(Outcome.MALFORMED, Outcome.CONFLICT, Outcome.TOO_LARGE).contains(reply.outcome);
    if (isRefused && request.method().equals(HttpMethod.POST) && mayLog()) {
      log.warn(
          "The registration of {} at {} is refused. {}",
          client,
          StatusCause.plain(request.uri()),
          StatusCause.plain(reply.body.text()));
    }
  }

  void failed(Throwable bug) {
    if (mayLog()) {
      log.error(
          "A request at the Eureka port has failed. {}",
          NestedExceptionUtils.getMostSpecificCause(bug) instanceof OutOfMemoryError
              ? "Give the application more memory"
              : "Please report this",
          OneLine.trace(bug));
    }
  }

  long count(Outcome outcome) {
    return counts.getOrDefault(outcome, 0L);
  }

  private boolean mayLog() {
    return lines.take(System.nanoTime() - startedAt, 1);
  }
}
