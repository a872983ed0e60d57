package io.gossip.spring.actuate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.gossip.GossipNode;
import io.gossip.NodeReport;
import io.gossip.membership.Member;
import io.gossip.membership.MemberStatus;
import io.gossip.membership.Membership;
import io.gossip.membership.MembershipEvent;
import io.gossip.netty.Protection;
import io.gossip.spring.GossipInstanceProperties;
import io.gossip.spring.GossipProperties;
import io.gossip.spring.actuate.explain.CallReasons;
import io.gossip.spring.lifecycle.LocalService;
import io.gossip.spring.lifecycle.LocalServiceSettings;
import io.gossip.spring.lifecycle.ServiceDefinition;
import io.gossip.spring.loadbalancer.damping.FlapScores;
import io.gossip.spring.service.Avoidance;
import io.gossip.spring.service.GossipServices;
import io.gossip.spring.service.Members;
import io.gossip.spring.service.Shares;
import io.gossip.swim.SwimReport;
import io.gossip.swim.SwimReport.MemberReport;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.springframework.boot.actuate.endpoint.Sanitizer;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.mock.env.MockEnvironment;

/** Checks the endpoint's answer for a large cluster and for members that fail and return. */
class DescriptorFactoryTest {

  private static final Instant NOW = Instant.parse("2026-01-02T03:04:05Z");
  private static final int MEMBERS = 6000;

  private final FlapScores scores =
      new FlapScores(
          new GossipProperties.FlapDamping(
              true, Duration.ofMinutes(5), 2000, 750, Duration.ofMinutes(20)));
  private final Membership view = cluster();

  @Test
  void aLargeClusterIsShownAsCountsAndItsFirstMembers() {
    GossipDescriptor answer = describe(null, null, null);
    assertThat(answer.members())
        .hasSize(100)
        .first()
        .satisfies(member -> assertThat(member.nodeId()).isEqualTo("m-00000"));
    assertThat(answer.omitted().members()).isEqualTo(MEMBERS - 100);
    assertThat(answer.counts()).isEqualTo(new GossipDescriptor.Counts(5400, 600, 0, 0));
    assertThat(answer.services()).containsOnlyKeys("stock");
    assertThat(answer.omitted().services()).isZero();
  }

  @Test
  void eachZoneHasItsCounts() {
    assertThat(describe(null, null, 0).zones())
        .containsExactly(
            new GossipDescriptor.Zone(null, new GossipDescriptor.Counts(1800, 200, 0, 0)),
            new GossipDescriptor.Zone("b", new GossipDescriptor.Counts(1800, 200, 0, 0)),
            new GossipDescriptor.Zone("c", new GossipDescriptor.Counts(1800, 200, 0, 0)));
    assertThat(describe(null, null, 0).unreachableZones()).containsExactly("eu");
  }

  @Test
  void theZoneOfAMemberIsShownWithAndWithoutAService() {
    assertThat(describe(null, null, 3).members())
        .extracting(GossipDescriptor.Member::zone)
        .containsExactly(null, "b", "c");
    Member watcher = Members.inZone(Members.member("watcher", Map.of()), "b");
    MemberReport report = new MemberReport(watcher, Duration.ZERO, null, null, List.of(), -1);
    assertThat(factory().member(report, List.of(), null).zone()).isEqualTo("b");
  }

  @Test
  void onlyTheRequestedMembersAreShown() {
    GossipDescriptor suspects = describe("c", MemberStatus.SUSPECT, 50);
    assertThat(suspects.members())
        .hasSize(50)
        .allSatisfy(member -> assertThat(member.state()).isEqualTo("SUSPECT"));
    assertThat(suspects.omitted().members()).isEqualTo(150);
    assertThat(describe("", null, 10_000).members()).hasSize(2000);
    assertThat(describe(null, null, 10_000).members()).hasSize(MEMBERS);
    assertThat(describe("nowhere", null, null).members()).isEmpty();
    assertThat(describe(null, null, -1).members()).isEmpty();
  }

  @Test
  void aFlappingMemberHasItsScoreAndTheEndOfItsDamping() {
    Member flapping = view.members().get(1);
    for (int i = 0; i < 3; i++) {
      Member dead = flapping.with(MemberStatus.DEAD);
      scores.onEvent(
          new MembershipEvent.Failed(dead, List.of(), Duration.ZERO, Duration.ZERO, List.of()),
          view);
      scores.onEvent(new MembershipEvent.Joined(flapping, dead), view);
    }
    List<GossipDescriptor.Member> answer = describe(null, null, 2).members();
    assertThat(answer.get(0).flapScore()).isNull();
    assertThat(answer.get(0).dampedUntil()).isNull();
    assertThat(answer.get(1).flapScore()).isBetween(2900L, 3000L);
    assertThat(answer.get(1).dampedUntil())
        .isBetween(NOW.plus(Duration.ofMinutes(9)), NOW.plus(Duration.ofMinutes(10)));
  }

  @Test
  void aSearchNeedsAllItsWordsAndSumsUpTheWholeServiceOfWhatItFinds() {
    GossipDescriptor answer =
        describe(
            new MemberQuery(null, null, null, null, Search.of(" M-0599  suspect "), false, 100));

    assertThat(answer.members())
        .extracting(GossipDescriptor.Member::nodeId)
        .containsExactly("m-05997", "m-05998", "m-05999");
    assertThat(answer.serviceSummaries())
        .extracting(ServiceSummary::name, ServiceSummary::instances)
        .containsExactly(tuple("stock", MEMBERS));
    assertThat(
            describe(
                    new MemberQuery(
                        null, null, null, null, Search.of("m-0599 nowhere"), false, 100))
                .serviceSummaries())
        .isEmpty();
  }

  @Test
  void theOrderOfTroubleBeginsWithTheSuspects() {
    assertThat(
            describe(new MemberQuery(null, null, null, "STOCK", Search.of(null), true, 601))
                .members())
        .extracting(GossipDescriptor.Member::state)
        .startsWith("SUSPECT")
        .containsOnlyOnce("ALIVE")
        .endsWith("ALIVE");
  }

  private GossipDescriptor describe(MemberQuery query) {
    return factory().describe(report(), local(), new GossipServices(() -> view, true), query, null);
  }

  private GossipDescriptor describe(
      @Nullable String zone, @Nullable MemberStatus state, @Nullable Integer limit) {
    return describe(
        new MemberQuery(
            zone,
            state,
            null,
            null,
            Search.of(null),
            false,
            MemberQuery.limit(limit == null ? null : limit.toString())));
  }

  private DescriptorFactory factory() {
    Protection none = new Protection(List.of(), null, null, null, null);
    Membership alone = Members.view(Members.member("self", Map.of()));
    CallReasons reasons =
        new CallReasons(
            new GossipServices(() -> alone, true), Avoidance::byAllCallers, scores, null);
    return new DescriptorFactory(
        NOW,
        NOW,
        none,
        null,
        new Explanations(
            List::of, reasons, scores, MessageCounts.Source.NONE::counts, null, Shares.Source.NONE),
        new ShownValues(true, new Sanitizer()));
  }

  /**
   * Returns a view of six thousand members: one third in each of two zones, one third in no zone. A
   * tenth of each third are suspects.
   */
  private static Membership cluster() {
    List<Member> members = new ArrayList<>();
    for (int i = 0; i < MEMBERS; i++) {
      Member member = Members.serving(String.format("m-%05d", i), "stock", 80);
      member = i % 3 == 0 ? member : Members.inZone(member, i % 3 == 1 ? "b" : "c");
      members.add(i % 30 >= 27 ? Members.suspected(member) : member);
    }
    return Members.view(members.get(0), members.subList(1, members.size()).toArray(new Member[0]));
  }

  private NodeReport report() {
    List<MemberReport> members =
        view.members().stream()
            .map(member -> new MemberReport(member, Duration.ZERO, null, null, List.of(), -1))
            .toList();
    InetSocketAddress address = view.self().address();
    SwimReport swim =
        new SwimReport(
            SwimReport.Phase.JOINED,
            0,
            0,
            1,
            2,
            3,
            List.of("eu"),
            0,
            List.of(),
            members,
            new SwimReport.Convergence(
                0, 0, 0, null, 0, 0, null, null, Double.NaN, Double.NaN, Double.NaN, 0),
            new SwimReport.LastMinute(Duration.ZERO, 0, 0, 0, 0, 0, 0, 0, 0, 0));
    return new NodeReport("shop", view, swim, address, address, "chosen", "nio", 1);
  }

  private static LocalService local() {
    MockEnvironment environment =
        new MockEnvironment().withProperty("spring.application.name", "shop");
    GossipInstanceProperties properties =
        Binder.get(environment).bindOrCreate("gossip.instance", GossipInstanceProperties.class);
    return new LocalService(
        GossipNode.builder().id("m-00000").build(),
        environment,
        ServiceDefinition.of(properties, environment, "m-00000", null),
        new LocalServiceSettings(true, true, true, null));
  }
}
