package io.gossip.membership;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.gossip.GossipNode;
import io.gossip.revocation.Revocation;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.time.Instant;
import java.util.List;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;

class OneLineTest {

  private static final String TEXT = "a\nFORGED";

  @Test
  void eachKindOfLineBreakAndControlCharacterIsShown() {
    assertThat(OneLine.of("a\r\n\tb\u001b[2J\u0085\u2028\u2029"))
        .isEqualTo("a\\r\\n\\tb\\u001b[2J\\u0085\\u2028\\u2029");
  }

  @Test
  void ordinaryTextAndFailuresStayAsTheyAre() {
    Exception failure = new IllegalStateException("café", new Error("C:\\shop"));
    assertThat(OneLine.of("café 東京 🙂 C:\\shop")).isEqualTo("café 東京 🙂 C:\\shop");
    assertThat(OneLine.trace(failure)).isSameAs(failure);
  }

  @Test
  void traceKeepsClassesAndFramesEvenIfCausesFormACycle() {
    Exception inner = new NumberFormatException(TEXT);
    Exception outer = new IllegalStateException("plain", inner);
    inner.initCause(outer);
    outer.addSuppressed(new ArithmeticException(TEXT));
    StringWriter trace = new StringWriter();
    OneLine.trace(outer).printStackTrace(new PrintWriter(trace));
    assertThat(trace.toString())
        .contains("NumberFormatException: a\\nFORGED", "ArithmeticException: a\\nFORGED")
        .contains("traceKeepsClassesAndFrames")
        .doesNotContain(TEXT);
  }

  @Test
  void refusalsOfTheNodeShowTheTextOnOneLine() {
    GossipNode node = GossipNode.builder().build();
    List<ThrowingCallable> refused =
        List.of(
            () -> GossipNode.builder().zone(TEXT),
            () -> new NodeId(TEXT),
            () -> GossipNode.builder().seeds(TEXT + ":x"),
            () -> GossipNode.builder().allowedNetworks(List.of(TEXT)).build(),
            () -> node.put(TEXT, ""),
            () -> node.messages().publish(TEXT, ""),
            () -> node.numbers().set(TEXT, 1),
            () -> Revocation.member(TEXT, Instant.MAX));
    assertThat(refused)
        .allSatisfy(call ->
            assertThatThrownBy(call)
                .isInstanceOf(IllegalArgumentException.class)
                .message()
                .hasLineCount(1));
  }

  @Test
  void problemIsOneLine() {
    Problem problem = new Problem(Problem.Kind.NOT_JOINED, new NodeId("a"), TEXT, TEXT);
    assertThat(problem.description() + problem.remedy()).hasLineCount(1);
  }
}
