package io.gossip.spring.number;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.springframework.aot.hint.RuntimeHints;
import org.springframework.aot.hint.annotation.ReflectiveRuntimeHintsRegistrar;
import org.springframework.aot.hint.predicate.RuntimeHintsPredicates;

class NativeHintsTest {

  @Test
  void nativeImageCanWriteTheAnswerOfTheEndpoint() {
    RuntimeHints hints = new RuntimeHints();
    new ReflectiveRuntimeHintsRegistrar().registerRuntimeHints(hints, GossipNumbersEndpoint.class);
    assertThat(RuntimeHintsPredicates.reflection().onType(GossipNumbersDescriptor.Value.class))
        .accepts(hints);
  }
}
