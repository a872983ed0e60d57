package io.gossip.spring.actuate.explain;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.membership.Accusation;
import io.gossip.membership.Evidence;
import io.gossip.membership.Member;
import io.gossip.membership.MemberStatus;
import io.gossip.membership.Membership;
import io.gossip.spring.loadbalancer.calls.Call;
import io.gossip.spring.loadbalancer.calls.CallTable;
import io.gossip.spring.loadbalancer.calls.Callee;
import io.gossip.spring.loadbalancer.calls.Rules;
import io.gossip.spring.loadbalancer.calls.ServiceCalls;
import io.gossip.spring.service.Avoidance;
import io.gossip.spring.service.CallerChoice;
import io.gossip.spring.service.GossipInstance;
import io.gossip.spring.service.GossipServices;
import io.gossip.spring.service.Members;
import io.gossip.swim.SwimReport;
import io.gossip.swim.SwimReport.MemberReport;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class CallReasonsTest {
  private static final Member A = Members.serving("a", "stock", 81);

  private final Membership view = Members.view(Members.member("self", Map.of()), A);
  private final AtomicLong now = new AtomicLong();
  private final CallTable table = new CallTable(Rules.DEFAULT, now::get);

  @Test
  void webServerIsBlamedOnlyAfterAnotherCheckAndIfTheMemberWasHeardSince() {
    CallReasons reasons = reasons(Avoidance.QUARANTINED);
    ServiceCalls calls = table.of("stock");
    calls.end(
        calls.begin(new Callee(A.identity(), "stock", "a", 81), A), Call.End.REFUSED, "no answer");
    now.set(1_000_000_000);
    reasons.findHeardMembers(report(Duration.ZERO));
    assertThat(reasons.problems()).isEmpty();
    calls.portIsClosed(A.identity(), true);
    reasons.findHeardMembers(report(Duration.ofHours(1)));
    assertThat(reasons.problems()).isEmpty();
    reasons.findHeardMembers(report(Duration.ZERO));
    assertThat(reasons.problems()).singleElement().asString().contains("Calls to a", "no answer");
  }

  @Test
  void suspicionNamesItsEvidenceOrTheZoneThatIsCutOff() {
    MemberReport report = suspect();
    assertThat(reasons(Avoidance.QUARANTINED).because(report, List.of("e")))
        .isEqualTo("it is suspected: no answer on UDP or TCP, as found by c");
    assertThat(reasons(Avoidance.SUSPECTED).because(report, List.of("eu")))
        .isEqualTo("its zone eu/b is unreachable");
  }

  @Test
  void suspicionIsNoReasonIfSuspectsAreIncluded() {
    CallerChoice choice =
        new CallerChoice() {
          @Override
          public Avoidance whyAvoided(GossipInstance instance) {
            return Avoidance.QUARANTINED;
          }

          @Override
          public boolean includesSuspects() {
            return true;
          }
        };
    CallReasons reasons =
        new CallReasons(new GossipServices(() -> view, true), choice, null, table);

    assertThat(reasons.because(suspect(), List.of())).isEqualTo("a call to it failed");
  }

  private static MemberReport suspect() {
    Member suspect =
        new Member(
            A.id(),
            A.generation(),
            0,
            MemberStatus.SUSPECT,
            A.address(),
            "eu/b",
            A.protocol(),
            A.stateVersion(),
            A.state());
    return new MemberReport(
        suspect, Duration.ZERO, null, null, List.of(new Accusation("c", Evidence.SILENT)), 0);
  }

  private CallReasons reasons(Avoidance reason) {
    return new CallReasons(new GossipServices(() -> view, true), instance -> reason, null, table);
  }

  private static SwimReport report(Duration lastHeard) {
    return new SwimReport(
        SwimReport.Phase.JOINED,
        0,
        0,
        1,
        0,
        0,
        List.of(),
        0,
        List.of(),
        List.of(new MemberReport(A, Duration.ZERO, lastHeard, null, List.of(), 0)),
        new SwimReport.Convergence(0, 0, 0, null, 0, 0, null, null, 0, 0, 0, 0),
        new SwimReport.LastMinute(Duration.ZERO, 0, 0, 0, 0, 0, 0, 0, 0, 0));
  }
}
