package io.gossip.spring.loadbalancer.portcheck;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.membership.Member;
import io.gossip.membership.MemberStatus;
import io.gossip.membership.Membership;
import io.gossip.spring.discovery.WebAddress;
import io.gossip.spring.loadbalancer.calls.Callee;
import io.gossip.spring.loadbalancer.portcheck.PortProbe.Result;
import io.gossip.spring.service.Members;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LostCallsTest {

  private static final Member SELF = Members.member("self", Map.of());
  private static final Member A = Members.serving("a", "stock", 81);
  private static final Callee MEMBER = new Callee(A.identity(), "stock", "10.0.0.1", 81);
  private static final Callee OTHER = other(82);
  private static final Callee PEER = other(83);

  private Membership view = Members.view(SELF, A);
  private List<Callee> listed = List.of(OTHER, PEER);
  private final Map<Callee, Result> ports = new ConcurrentHashMap<>();
  private final List<String> ended = new CopyOnWriteArrayList<>();
  private final List<Callee> vanished = new CopyOnWriteArrayList<>();
  private long now = Long.MAX_VALUE - 1_000_000_000; // the clock may overflow
  private final LostCalls lost =
      new LostCalls(
          Duration.ofSeconds(20),
          () -> view,
          service -> listed,
          vanished::add,
          instances -> ports,
          () -> now);

  @BeforeEach
  void checkOnlyWhenAsked() {
    lost.stop();
  }

  @ParameterizedTest
  @CsvSource({
    "DEAD, SILENT, SILENT, 1",
    "DEAD, REFUSED, OPEN, 0",
    "DEAD, OPEN, OPEN, 0",
    "DEAD, UNKNOWN, OPEN, 0",
    "SUSPECT, SILENT, OPEN, 1",
    "SUSPECT, SILENT, SILENT, 0",
    "SUSPECT, REFUSED, OPEN, 0",
    "LEFT, SILENT, OPEN, 0",
    "ALIVE, SILENT, OPEN, 0"
  })
  void aCallEndsAfterTwentySecondsOfSilenceIfTheClusterDoubtsItsMember(
      MemberStatus status, Result port, Result peer, int ends) {
    waitFor(MEMBER);
    become(status);
    ports.putAll(Map.of(MEMBER, port, PEER, peer));

    checkFor(20);
    assertThat(ended).isEmpty();
    checkFor(1);
    assertThat(ended).hasSize(ends);
    checkFor(60);

    assertThat(ended)
        .hasSize(ends)
        .allMatch(text -> text.contains("instance a of stock at 10.0.0.1:81"))
        .allMatch(text -> text.contains("20 s (gossip.loadbalancer.end-lost-calls-after)"));
    assertThat(lost.ended()).isEqualTo(ends);
  }

  @ParameterizedTest
  @CsvSource({"SILENT, 1", "REFUSED, 0"})
  void orIfItHasRestartedElsewhere(Result port, int ends) {
    waitFor(MEMBER);
    view = Members.view(SELF, Members.restarted(A));
    ports.put(MEMBER, port);

    checkFor(21);

    assertThat(ended).hasSize(ends);
  }

  @ParameterizedTest
  @CsvSource({"SILENT, OPEN, 1", "REFUSED, OPEN, 0", "SILENT, SILENT, 0"})
  void orIfAnotherRegistryDropsItWhileItsPeerAnswers(Result port, Result peer, int ends) {
    waitFor(OTHER);
    ports.putAll(Map.of(OTHER, port, PEER, peer));
    checkFor(30);
    assertThat(ended).isEmpty();

    listed = List.of(PEER);
    checkFor(21);

    assertThat(ended).hasSize(ends);
  }

  @Test
  void theSilenceOfASuspectCountsWhenItIsDeclaredDead() {
    waitFor(MEMBER);
    ports.put(MEMBER, Result.SILENT);
    become(MemberStatus.SUSPECT);
    checkFor(5);

    become(MemberStatus.DEAD);
    checkFor(16);

    assertThat(ended).singleElement().asString().contains("declared dead");
  }

  @ParameterizedTest
  @CsvSource({"SILENT, OPEN, 1", "SILENT, SILENT, 0", "OPEN, OPEN, 0", "REFUSED, OPEN, 0"})
  void aSuspectWhoseHostAloneIsSilentLosesItsSessionsAtOnceWithAnyClient(
      Result port, Result peer, int reports) {
    lost.watch("stock", MEMBER);
    become(MemberStatus.SUSPECT);
    ports.putAll(Map.of(MEMBER, port, PEER, peer));

    checkFor(1);

    assertThat(vanished).hasSize(reports);
  }

  @Test
  void gapsInTheNetworkDoNotAddUp() {
    waitFor(MEMBER);
    for (int gap = 0; gap < 4; gap++) {
      become(MemberStatus.DEAD);
      ports.put(MEMBER, Result.SILENT);
      checkFor(19);
      if (gap % 2 == 0) {
        become(MemberStatus.ALIVE);
      } else {
        ports.put(MEMBER, Result.OPEN);
      }
      checkFor(1);
    }

    assertThat(ended).isEmpty();
  }

  @Test
  void onlyTheTimeCountsInWhichACallWaitsForTheNetwork() {
    Wait wait = waitFor(MEMBER);
    become(MemberStatus.DEAD);
    ports.put(MEMBER, Result.SILENT);
    checkFor(19);
    wait.pause();
    checkFor(60);
    wait.begin(why -> ended.add("again"));
    checkFor(20);
    assertThat(ended).isEmpty();

    checkFor(1);

    assertThat(ended).containsExactly("again");
  }

  @Test
  void aCallThatHasEndedIsLeftAlone() {
    waitFor(MEMBER).close();
    become(MemberStatus.DEAD);
    ports.put(MEMBER, Result.SILENT);

    checkFor(60);

    assertThat(ended).isEmpty();
  }

  private void become(MemberStatus status) {
    view =
        status.isActive()
            ? Members.view(SELF, A.with(status))
            : new Membership(2, 0, SELF, List.of(SELF), List.of(A.with(status)));
  }

  /** Checks at the beginning of each second. */
  private void checkFor(int seconds) {
    for (int i = 0; i < seconds; i++) {
      lost.check();
      now += 1_000_000_000;
    }
  }

  private Wait waitFor(Callee instance) {
    Wait wait = lost.watch("stock", instance);
    wait.begin(why -> ended.add(String.valueOf(why.getMessage())));
    return wait;
  }

  private static Callee other(int port) {
    return new Callee(new WebAddress("10.0.0.1", port).identity(), "stock", "10.0.0.1", port);
  }
}
