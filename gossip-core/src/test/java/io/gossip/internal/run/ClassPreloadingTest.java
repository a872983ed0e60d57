package io.gossip.internal.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.gossip.netty.TransportType;
import org.junit.jupiter.api.Test;

class ClassPreloadingTest {

  @Test
  void preloadingLeavesNoThreadBehind() {
    ClassPreloading.load(TransportType.AUTO);
    await()
        .untilAsserted(() ->
            assertThat(Thread.getAllStackTraces().keySet())
                .extracting(Thread::getName)
                .noneMatch(name -> name.startsWith("gossip-preloading")));
  }
}
