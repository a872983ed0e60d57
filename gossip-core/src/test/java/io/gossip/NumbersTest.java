package io.gossip;

import static io.gossip.LoopbackNodes.until;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.gossip.number.NumberSummary;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Numbers on real sockets. */
class NumbersTest {
  private final LoopbackNodes nodes = new LoopbackNodes();

  @AfterEach
  void stop() {
    nodes.close();
  }

  @Test
  void aMemberSumsUpTheNumbersOfAllAndSaysWhichAreMissing() {
    GossipNode a = nodes.start("a");
    GossipNode b = nodes.start("b");
    GossipNode c = nodes.start("c");
    nodes.start("none");
    nodes.awaitCluster();
    a.numbers().set("queue", 10);
    b.numbers().set("cpu", 0.5);
    b.numbers().set("queue", 30);
    c.numbers().set("queue", Double.NaN);
    until(() -> a.numbers().of("queue").count() == 2 && a.numbers().of("queue").members() == 3);
    NumberSummary queue = a.numbers().of("queue");
    assertThat(List.of(queue.sum(), queue.average(), queue.min(), queue.max()))
        .containsExactly(40.0, 20.0, 10.0, 30.0);
    assertThat(queue.top(1)).extracting(top -> top.member().id()).containsExactly(b.id());
    assertThat(queue.oldest()).isPositive();
    assertThat(queue.toString()).startsWith("sum 40.0, from 2 of 3 members, oldest ");
    assertThat(a.numbers().names()).containsExactly("cpu", "queue");
    assertThat(a.numbers().of("queue", member -> member.id().equals(b.id())).sum()).isEqualTo(30);
    b.close();
    until(() -> a.numbers().of("queue").sum() == 10);
    assertThat(a.numbers().of("cpu").average()).isNaN();
  }

  @Test
  void aFifthNumberAndAnInvalidNameAreRefused() {
    Numbers numbers = nodes.build("a", builder -> builder).numbers();
    assertThatThrownBy(() -> numbers.set("a,b", 1)).hasMessageContaining("but was 'a,b'");
    List.of("a", "b", "c", "d").forEach(name -> numbers.set(name, 1));
    assertThatThrownBy(() -> numbers.set("e", 1))
        .hasMessageContaining("e cannot be added to [a, b, c, d]");
    assertThat(numbers.of("d").sum()).isEqualTo(1);
  }
}
