package io.gossip.spring.portcheck;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.membership.Member;
import io.gossip.membership.MemberStatus;
import io.gossip.membership.Membership;
import io.gossip.spring.calls.Callee;
import io.gossip.spring.calls.WebAddress;
import io.gossip.spring.portcheck.PortProbe.Result;
import io.gossip.spring.service.Members;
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
  private final LostCalls lost =
      new LostCalls(() -> view, service -> listed, vanished::add, instances -> ports);

  @BeforeEach
  void checkOnlyWhenAsked() {
    lost.destroy();
  }

  @ParameterizedTest
  @CsvSource({
    "DEAD, SILENT, 1",
    "DEAD, REFUSED, 1",
    "DEAD, OPEN, 0",
    "DEAD, UNKNOWN, 0",
    "LEFT, SILENT, 0",
    "SUSPECT, SILENT, 0",
    "ALIVE, SILENT, 0"
  })
  void aCallEndsAtOnceOnlyIfItsMemberIsDeadAndItsPortClosed(
      MemberStatus status, Result port, int ends) {
    watch(MEMBER);
    view =
        status.isActive()
            ? Members.view(SELF, A.with(status))
            : new Membership(2, 0, SELF, List.of(SELF), List.of(A.with(status)));
    ports.put(MEMBER, port);
    lost.check();
    lost.check();

    assertThat(ended)
        .hasSize(ends)
        .allMatch(text -> text.contains("instance a of stock at 10.0.0.1:81"));
    assertThat(lost.ended()).isEqualTo(ends);
  }

  @ParameterizedTest
  @CsvSource({"SILENT, 1", "REFUSED, 0"})
  void orIfItHasRestartedAndItsFormerHostIsSilent(Result port, int ends) {
    watch(MEMBER);
    view = Members.view(SELF, Members.restarted(A));
    ports.put(MEMBER, port);
    lost.check();

    assertThat(ended).hasSize(ends);
  }

  @ParameterizedTest
  @CsvSource({
    "SUSPECT, SILENT, OPEN, 1",
    "SUSPECT, SILENT, SILENT, 0",
    "SUSPECT, OPEN, OPEN, 0",
    "SUSPECT, REFUSED, OPEN, 0",
    "ALIVE, SILENT, OPEN, 0"
  })
  void aSuspectWhoseHostAloneIsSilentLosesItsSessionsAndLaterItsCalls(
      MemberStatus status, Result port, Result peer, int ends) {
    watch(MEMBER);
    view = Members.view(SELF, A.with(status));
    ports.putAll(Map.of(MEMBER, port, PEER, peer));
    check(1);
    assertThat(vanished).hasSize(ends);
    check(3);
    assertThat(ended).isEmpty();

    check(1);
    assertThat(ended).hasSize(ends);
  }

  @Test
  void shortGapsInTheNetworkDoNotAddUp() {
    watch(MEMBER);
    ports.putAll(Map.of(MEMBER, Result.SILENT, PEER, Result.OPEN));
    for (int gap = 0; gap < 3; gap++) {
      view = Members.view(SELF, A.with(MemberStatus.SUSPECT));
      check(4);
      view = Members.view(SELF, A);
      check(1);
    }

    assertThat(ended).isEmpty();
  }

  @Test
  void aCallThatHasEndedIsLeftAlone() {
    watch(MEMBER).close();
    view = new Membership(2, 0, SELF, List.of(SELF), List.of(A.with(MemberStatus.DEAD)));
    ports.put(MEMBER, Result.SILENT);
    lost.check();

    assertThat(ended).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"SILENT, OPEN, 1", "REFUSED, OPEN, 0", "SILENT, SILENT, 0"})
  void aCallEndsIfAnotherRegistryDropsASilentHostWhosePeerAnswers(
      Result port, Result peer, int ends) {
    watch(OTHER);
    ports.putAll(Map.of(OTHER, port, PEER, peer));
    lost.check();
    assertThat(ended).isEmpty();

    listed = List.of(PEER);
    lost.check();
    assertThat(ended).hasSize(ends);
  }

  private void check(int rounds) {
    for (int i = 0; i < rounds; i++) {
      lost.check();
    }
  }

  private LostCalls.Wait watch(Callee instance) {
    return lost.watch("stock", instance, why -> ended.add(String.valueOf(why.getMessage())));
  }

  private static Callee other(int port) {
    return new Callee(new WebAddress("10.0.0.1", port).identity(), "stock", "10.0.0.1", port);
  }
}
