package io.gossip.spring.actuate;

import io.gossip.NodeReport;
import io.gossip.crypto.Key;
import io.gossip.crypto.Keyring;
import io.gossip.membership.Accusation;
import io.gossip.membership.AddressText;
import io.gossip.membership.Evidence;
import io.gossip.membership.Identity;
import io.gossip.membership.Member;
import io.gossip.membership.MemberStatus;
import io.gossip.membership.Membership;
import io.gossip.membership.TrailEntry;
import io.gossip.netty.Protection;
import io.gossip.netty.Refusals;
import io.gossip.netty.Signing;
import io.gossip.spring.actuate.explain.NotCalled;
import io.gossip.spring.keys.MemberKeys;
import io.gossip.spring.lifecycle.LocalService;
import io.gossip.spring.loadbalancer.calls.QuarantinedInstance;
import io.gossip.spring.loadbalancer.damping.FlapScore;
import io.gossip.spring.loadbalancer.damping.FlapScores;
import io.gossip.spring.service.GossipInstance;
import io.gossip.spring.service.GossipServices;
import io.gossip.spring.service.OutsideDirectory;
import io.gossip.spring.service.ServiceDirectory;
import io.gossip.spring.service.ServiceRecord;
import io.gossip.spring.service.ServiceStatus;
import io.gossip.swim.SwimReport;
import io.gossip.swim.SwimReport.MemberReport;
import io.gossip.swim.SwimReport.SeedReport;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Converts the report of a node into what the endpoint returns. */
final class DescriptorFactory {

  private static final int MAX_TROUBLED = 5;

  private final Instant now;
  private final Instant reportedAt;
  private final Explanations explanations;
  private final Map<Identity, QuarantinedInstance> quarantined;

  private final Protection protection;
  private final ShownValues values;
  private final @Nullable Instant certificateNotAfter;

  /**
   * Describes a report that the node made a moment ago, together with current data of the other
   * parts.
   *
   * @param reportedAt when the node made the report
   */
  DescriptorFactory(
      Instant now,
      Instant reportedAt,
      Protection protection,
      @Nullable Instant certificateNotAfter,
      Explanations explanations,
      ShownValues values) {
    this.values = values;
    this.now = now;
    this.reportedAt = reportedAt;
    this.protection = protection;
    this.certificateNotAfter = certificateNotAfter;
    this.explanations = explanations;
    this.quarantined = explanations.reasons().quarantined();
  }

  /**
   * Describes the node, its cluster and the members that the query selects.
   *
   * @param trail evidence trail of the member that the query names; {@code null} if it names none
   */
  GossipDescriptor describe(
      NodeReport report,
      LocalService local,
      GossipServices services,
      MemberQuery query,
      @Nullable List<TrailEntry> trail) {
    Membership view = report.view();
    SwimReport swim = report.swim();
    List<GossipDescriptor.Problem> problems = explanations.problems().get();
    OutsideDirectory outside = services.outside();
    Selection selected = Selection.of(swim, reportedAt, outside, problems, explanations, query);
    List<GossipDescriptor.Zone> zones = zones(view);
    ServiceDirectory members = services.peek();
    Set<String> names = outside.servicesWith(members);
    Map<String, Integer> counts = new TreeMap<>();
    first(names)
        .forEach(id -> counts.put(id, members.instances(id).size() + outside.instances(id).size()));
    return new GossipDescriptor(
        report.cluster(),
        view.self().id().value(),
        swim.phase().name(),
        now,
        problems,
        report.protocolVersion(),
        view.version(),
        swim.agreeing(),
        local(report, local),
        security(),
        swim.seeds().stream().map(this::seed).toList(),
        counts(view::count),
        first(zones),
        first(swim.unreachableZones()),
        selected.members().stream()
            .limit(query.limit())
            .map(each -> member(each, swim.unreachableZones(), trail))
            .toList(),
        counts,
        first(selected.services()),
        selected.troubledServices().stream().limit(MAX_TROUBLED).toList(),
        first(selected.notCalled()).stream()
            .collect(Collectors.groupingBy(NotCalled::service, TreeMap::new, Collectors.toList())),
        new GossipDescriptor.Omitted(
            Math.max(0, selected.members().size() - query.limit()),
            rest(zones),
            rest(names),
            rest(selected.services()),
            Math.max(0, selected.troubledServices().size() - MAX_TROUBLED),
            rest(selected.notCalled()),
            rest(selected.calls()),
            rest(selected.outside())),
        convergence(swim.convergence()),
        lastMinute(swim.lastMinute()),
        explanations.messages().get(),
        first(selected.calls()),
        first(selected.outside()).stream()
            .map(each -> InstanceDescriptor.of(each, values))
            .toList());
  }

  private static <T> List<T> first(Collection<T> all) {
    return all.stream().limit(GossipDescriptor.MAX_GROUPS).toList();
  }

  private static int rest(Collection<?> all) {
    return Math.max(0, all.size() - GossipDescriptor.MAX_GROUPS);
  }

  private GossipDescriptor.Convergence convergence(SwimReport.Convergence convergence) {
    return new GossipDescriptor.Convergence(
        convergence.heard(),
        convergence.agreeing(),
        convergence.update(),
        ago(convergence.sinceUpdate()),
        convergence.sampled(),
        convergence.holding(),
        millis(convergence.lag50()),
        millis(convergence.lag99()),
        known(convergence.residue()),
        known(convergence.rounds()),
        known(convergence.hops()),
        convergence.mostHops());
  }

  private static GossipDescriptor.LastMinute lastMinute(SwimReport.LastMinute counted) {
    double seconds = counted.span().toNanos() / 1e9;
    double perSecond = seconds == 0 ? 0 : 1 / seconds;
    return new GossipDescriptor.LastMinute(
        seconds,
        counted.bytesSent() * perSecond,
        counted.bytesReceived() * perSecond,
        counted.packetsSent() * perSecond,
        counted.packetsReceived() * perSecond,
        counted.suspicions(),
        counted.falseSuspicions(),
        counted.deaths(),
        counted.falseDeaths(),
        counted.refutations());
  }

  private static @Nullable Double known(double value) {
    return Double.isNaN(value) ? null : value;
  }

  private static @Nullable Double millis(@Nullable Duration duration) {
    return duration == null ? null : duration.toNanos() / 1e6;
  }

  private static List<GossipDescriptor.Zone> zones(Membership view) {
    Map<String, EnumMap<MemberStatus, Integer>> zones = new TreeMap<>();
    for (List<Member> members : List.of(view.members(), view.departed())) {
      for (Member member : members) {
        zones
            .computeIfAbsent(member.zone(), zone -> new EnumMap<>(MemberStatus.class))
            .merge(member.status(), 1, Integer::sum);
      }
    }
    return zones.entrySet().stream()
        .map(zone ->
            new GossipDescriptor.Zone(
                zone(zone.getKey()), counts(status -> zone.getValue().getOrDefault(status, 0))))
        .toList();
  }

  private static GossipDescriptor.Counts counts(ToIntFunction<MemberStatus> count) {
    return new GossipDescriptor.Counts(
        count.applyAsInt(MemberStatus.ALIVE),
        count.applyAsInt(MemberStatus.SUSPECT),
        count.applyAsInt(MemberStatus.LEFT),
        count.applyAsInt(MemberStatus.DEAD));
  }

  private GossipDescriptor.Local local(NodeReport report, LocalService local) {
    ServiceStatus override = local.override();
    return new GossipDescriptor.Local(
        AddressText.of(report.advertised()),
        AddressText.of(report.bound()),
        report.addressSource(),
        Integer.toUnsignedLong(report.view().self().incarnation()),
        report.swim().localHealth(),
        report.swim().watched() + "/" + report.swim().toWatch(),
        local.isAnnounced() && local.isOffered() ? local.status().name() : null,
        override == null ? null : override.name(),
        report.transport(),
        protection.seals());
  }

  private GossipDescriptor.Security security() {
    Keyring ring = protection.keyring();
    Signing signing = protection.signing();
    Refusals refusals = protection.refusals();
    Map<String, Long> refused = new TreeMap<>();
    for (Refusals.Reason reason : Refusals.Reason.values()) {
      if (refusals.count(reason) > 0) {
        refused.put(reason.name(), refusals.count(reason));
      }
    }
    return new GossipDescriptor.Security(
        ring == null ? List.of() : ring.keys().stream().map(Key::idText).toList(),
        protection.refusesPlain(),
        protection.seals(),
        protection.hasTls(),
        signing == null ? null : signing.key().shortText(),
        certificateNotAfter,
        refused,
        refusals.recent().stream()
            .map(each ->
                new GossipDescriptor.Offender(
                    each.source(),
                    each.reason().name(),
                    each.detail().isEmpty() ? null : each.detail(),
                    each.count(),
                    each.last()))
            .toList());
  }

  private GossipDescriptor.Seed seed(SeedReport seed) {
    return new GossipDescriptor.Seed(
        seed.seed().toString(),
        seed.resolved().stream().map(AddressText::of).toList(),
        ago(seed.lastContact()),
        seed.reachable(),
        seed.problem());
  }

  /**
   * Describes a member.
   *
   * @param trail its evidence trail; {@code null} in a list of members
   */
  GossipDescriptor.Member member(
      MemberReport report, List<String> unreachableZones, @Nullable List<TrailEntry> trail) {
    Member member = report.member();
    GossipInstance instance = explanations.reasons().instance(member);
    NotCalled notCalled = explanations.reasons().of(report, unreachableZones);
    ServiceRecord service = instance == null ? null : instance.service();
    FlapScores scores = explanations.scores();
    QuarantinedInstance quarantine = quarantined.get(member.identity());
    FlapScore score = scores == null ? null : scores.of(member.id());
    Duration dampedFor = score == null ? null : score.dampedFor();
    Duration quarantinedFor = quarantine == null ? null : quarantine.rest();
    return new GossipDescriptor.Member(
        member.id().value(),
        AddressText.of(member.address()),
        zone(member.zone()),
        member.status().name(),
        service == null ? null : service.status().name(),
        notCalled == null ? null : notCalled.reason(),
        explanations.reasons().because(report, unreachableZones),
        instance == null || notCalled != null
            ? null
            : explanations.reasons().errorOfFailing(instance),
        Instant.ofEpochMilli(member.generation()),
        Integer.toUnsignedLong(member.incarnation()),
        ago(report.since()),
        ago(report.lastHeard()),
        millis(report.roundTrip()),
        MemberKeys.of(member),
        report.accusations().stream().map(Accusation::toString).toList(),
        report.accusations().stream().map(Accusation::accuser).toList(),
        report.health() < 0 ? null : report.health(),
        trail == null ? null : trail.stream().map(this::entry).toList(),
        score == null ? null : Math.round(score.score()),
        dampedFor == null ? null : now.plus(dampedFor),
        quarantinedFor == null ? null : now.plus(quarantinedFor),
        instance == null ? null : service(instance));
  }

  private GossipDescriptor.Trail entry(TrailEntry entry) {
    Evidence evidence = entry.evidence();
    return new GossipDescriptor.Trail(
        now.minus(entry.age()),
        entry.step().name(),
        entry.by(),
        evidence == null ? null : evidence.name(),
        entry.accuserHealth() < 0 ? null : entry.accuserHealth(),
        entry.memberHealth() < 0 ? null : entry.memberHealth(),
        millis(entry.roundTrip()),
        millis(entry.timer()),
        entry.detail());
  }

  private GossipDescriptor.Service service(GossipInstance instance) {
    ServiceRecord service = instance.service();
    return new GossipDescriptor.Service(
        service.serviceId(),
        service.instanceId(),
        service.port() > 0 ? service.uri().toString() : null,
        zone(instance.zone()),
        service.weight(),
        service.version(),
        instance.lane(),
        service.ports(),
        values.metadata(service.metadata()));
  }

  private static @Nullable String zone(String zone) {
    return zone.isEmpty() ? null : zone;
  }

  private @Nullable Instant ago(@Nullable Duration duration) {
    return duration == null ? null : reportedAt.minus(duration);
  }

  static List<MemberReport> find(NodeReport report, String nodeId) {
    return report.swim().members().stream()
        .filter(member -> member.member().id().value().equals(nodeId))
        .toList();
  }
}
