package io.gossip.netty;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.gossip.membership.NodeId;
import io.gossip.membership.Problem;
import io.gossip.membership.Problem.Kind;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

class ProblemLogTest {
  private static final NodeId SELF = new NodeId("a");
  private static final Problem BLOCKED =
      new Problem(Kind.TCP_BLOCKED, new NodeId("b"), "No TCP", "Allow it");

  private final Logger logger = (Logger) LoggerFactory.getLogger(ProblemLog.class);
  private final ListAppender<ILoggingEvent> lines = new ListAppender<>();
  private final ProblemLog log = new ProblemLog();
  private long now;

  @BeforeEach
  void listen() {
    lines.start();
    logger.addAppender(lines);
    logger.setLevel(ch.qos.logback.classic.Level.INFO);
  }

  @AfterEach
  void stopListening() {
    logger.detachAppender(lines);
    logger.setLevel(null);
  }

  @Test
  void problemIsLoggedOnceAndTakenBack() {
    pass(3_600, BLOCKED);
    pass(60);
    assertThat(texts())
        .containsExactly(
            "[WARN] Gossip problem TCP_BLOCKED at a: No TCP. Allow it",
            "[INFO] Gossip problem TCP_BLOCKED at a with b is over; it was reported 3602 s ago");
  }

  @Test
  void problemThatComesAndGoesIsOneProblem() {
    for (int i = 0; i < 100; i++) {
      pass(1, BLOCKED);
      pass(2);
    }
    assertThat(texts()).hasSize(1);
  }

  @Test
  void newReasonWhyANodeCannotJoinIsLogged() {
    pass(10, new Problem(Kind.NOT_JOINED, SELF, "connection refused", ""));
    pass(600, new Problem(Kind.NOT_JOINED, SELF, "another cluster", ""));
    assertThat(texts()).hasSize(2).last().asString().contains("another cluster");
  }

  private void pass(int seconds, Problem... problems) {
    for (int i = 0; i < seconds; i++) {
      now += 1_000_000_000L;
      log.update(now, SELF, List.of(problems));
    }
  }

  private List<String> texts() {
    return lines.list.stream().map(Object::toString).toList();
  }
}
