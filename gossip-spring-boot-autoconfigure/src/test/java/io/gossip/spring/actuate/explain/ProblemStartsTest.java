package io.gossip.spring.actuate.explain;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.membership.NodeId;
import io.gossip.membership.Problem;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A problem keeps its start for as long as it lasts. */
class ProblemStartsTest {

  private final ProblemStarts starts = new ProblemStarts();

  @Test
  void newWordsAndAShortGapKeepTheStartButAReturnAfterItsEndDoesNot() {
    starts.update(second(0), List.of(problem("stock", "status 500")));
    starts.update(second(1), List.of());
    starts.update(second(2), List.of(problem("stock", "status 503")));
    assertThat(starts.note(second(2), problem("stock", "status 503"))).isEqualTo(second(0));
    assertThat(starts.note(second(2), problem("mail", "status 503"))).isEqualTo(second(2));

    starts.update(second(5), List.of());

    assertThat(starts.note(second(6), problem("stock", "status 503"))).isEqualTo(second(6));
  }

  private static Instant second(int second) {
    return Instant.ofEpochSecond(second);
  }

  private static Problem problem(String service, String description) {
    return new Problem(Problem.Kind.SERVICE_FAILS, new NodeId(service), description, "Look");
  }
}
