package io.gossip.spring.bus;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.gossip.membership.Member;
import io.gossip.spring.service.Members;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;

class RefreshWavesTest {

  private final Member self = Members.serving("self", "shop", 80);
  private final Member other = Members.serving("other", "shop", 80);
  private final List<String> ran = new CopyOnWriteArrayList<>();

  @Test
  void refreshesBeforeTheStartBecomeOneAfterIt() {
    RefreshWaves waves = waves(true, Duration.ofMillis(50));
    assertThat(waves.request(other.id(), () -> ran.add("first"))).isTrue();
    assertThat(waves.request(other.id(), () -> ran.add("second"))).isFalse();
    long start = System.nanoTime();
    waves.start();
    awaitRuns("first");
    assertThat(Duration.ofNanos(System.nanoTime() - start)).isGreaterThan(Duration.ofMillis(50));
    waves.stop();
  }

  @Test
  void requestDuringARefreshCausesAnotherOne() {
    RefreshWaves waves = waves(true, Duration.ZERO);
    waves.start();
    waves.request(other.id(), () -> waves.request(other.id(), () -> ran.add("again")));
    awaitRuns("again");
    waves.stop();
  }

  @Test
  void secondCatchUpWaitsButDoesNotDelayARequest() {
    RefreshWaves waves = waves(true, Duration.ofMillis(20));
    waves.start();
    waves.catchUp(() -> ran.add("missed"));
    awaitRuns("missed");
    waves.catchUp(() -> ran.add("missed again"));
    waves.request(other.id(), () -> waves.request(other.id(), () -> ran.add("requested")));
    awaitRuns("missed", "requested");
    waves.stop();
  }

  @Test
  void catchUpCanBeSwitchedOff() {
    RefreshWaves waves = waves(false, Duration.ofMillis(20));
    waves.start();
    waves.catchUp(() -> ran.add("missed"));
    waves.request(other.id(), () -> waves.request(other.id(), () -> ran.add("requested")));
    awaitRuns("requested");
    waves.stop();
  }

  private RefreshWaves waves(boolean whenMissed, Duration interval) {
    return new RefreshWaves(
        () -> Members.view(self, other), new GossipBusProperties(false, whenMissed, interval));
  }

  private void awaitRuns(String... expected) {
    await()
        .pollInterval(Duration.ofMillis(2))
        .untilAsserted(() -> assertThat(ran).containsExactly(expected));
  }
}
