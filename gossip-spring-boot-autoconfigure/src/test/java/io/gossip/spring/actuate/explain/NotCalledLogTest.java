package io.gossip.spring.actuate.explain;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.gossip.spring.service.Avoidance;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

class NotCalledLogTest {
  private final Logger logger = (Logger) LoggerFactory.getLogger(NotCalledLog.class);
  private final ListAppender<ILoggingEvent> lines = new ListAppender<>();
  private final NotCalledLog log = new NotCalledLog("frozen"::equals);
  private boolean exists = true;
  private Set<String> unanswered = Set.of("a");

  @BeforeEach
  void listen() {
    lines.start();
    logger.addAppender(lines);
    logger.setLevel(Level.INFO);
  }

  @AfterEach
  void stopListening() {
    logger.detachAppender(lines);
    logger.setLevel(null);
  }

  @Test
  void quarantineWithTrialCallsInBetweenIsLoggedAtItsBeginningAndItsEnd() {
    for (int i = 0; i < 5; i++) {
      pass(2, instance("a", Avoidance.QUARANTINED, "call " + i + " failed"));
      pass(20);
    }
    unanswered = Set.of();
    pass(1);
    assertThat(texts())
        .containsExactly(
            "a (books) is not called because call 0 failed", "a (books) is called again");
  }

  @Test
  void suspectThatIsCalledForWantOfOthersDoesNotSeemToHaveRecovered() {
    pass(1, instance("frozen", Avoidance.SUSPECTED, "it is suspected"));
    pass(5);

    assertThat(texts())
        .last()
        .isEqualTo("frozen (books) is called again, although it is suspected");
  }

  @Test
  void ordinaryStartAndStopHaveNoLines() {
    pass(5, instance("a", Avoidance.NOT_UP, "its status is STARTING"));
    pass(5);
    pass(5, instance("a", Avoidance.NOT_UP, "its status is LEAVING"));
    assertThat(texts()).isEmpty();
  }

  @Test
  void instanceThatIsGoneIsNotSaidToBeCalledAgain() {
    pass(1, instance("a", Avoidance.NO_WEIGHT, "its weight is 0"));
    exists = false;
    pass(10);
    assertThat(texts()).hasSize(1);
  }

  @Test
  void thousandInstancesAtOnceAreCounted() {
    pass(
        5,
        IntStream.range(0, 1_000)
            .mapToObj(i -> instance("m" + i, Avoidance.SUSPECTED, "its zone is unreachable"))
            .toArray(NotCalled[]::new));
    assertThat(texts()).hasSize(NotCalledLog.MAX_LINES + 1).last().asString().contains("990 more");
  }

  private static NotCalled instance(String member, Avoidance reason, String because) {
    return new NotCalled("books", member, null, reason, because);
  }

  private void pass(int seconds, NotCalled... instances) {
    for (int i = 0; i < seconds; i++) {
      log.update(List.of(instances), unanswered, member -> exists);
    }
  }

  private List<String> texts() {
    return lines.list.stream().map(ILoggingEvent::getFormattedMessage).toList();
  }
}
