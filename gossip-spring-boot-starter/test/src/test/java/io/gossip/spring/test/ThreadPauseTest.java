package io.gossip.spring.test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.gossip.GossipNode;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(value = 30, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class ThreadPauseTest {

  @Test
  @GossipNodes(1)
  void aNodeThatAnswersAtOnceIsHeldAndTheTestIsNot(List<GossipNode> nodes) {
    GossipNode node = nodes.get(0);
    AtomicBoolean first = new AtomicBoolean(true);
    ThreadPause pause =
        ThreadPause.begin(
            () -> first.getAndSet(false) ? CompletableFuture.completedFuture("") : node.report());
    CompletionStage<?> answer = node.report();
    assertThat(answer).isNotDone();
    pause.end();
    assertThat(answer).succeedsWithin(Duration.ofSeconds(20));
  }

  @Test
  void aNodeThatDoesNotRunCannotBePaused() {
    try (GossipNode node = GossipNode.builder().build()) {
      assertThatThrownBy(() -> ThreadPause.begin(node::report))
          .hasCauseInstanceOf(IllegalStateException.class);
    }
  }
}
