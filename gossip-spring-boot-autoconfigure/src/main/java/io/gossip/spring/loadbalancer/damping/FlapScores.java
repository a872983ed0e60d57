package io.gossip.spring.loadbalancer.damping;

import io.gossip.MembershipListener;
import io.gossip.membership.Member;
import io.gossip.membership.Membership;
import io.gossip.membership.MembershipEvent;
import io.gossip.membership.MembershipEvent.ZoneReachable;
import io.gossip.membership.MembershipEvent.ZoneUnreachable;
import io.gossip.membership.NodeId;
import io.gossip.spring.GossipProperties;
import io.gossip.spring.loadbalancer.damping.FlapRecord.Absence;
import io.gossip.spring.service.AvoidedMembers;
import io.gossip.spring.transition.TransitionType;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Finds the members that fail and return so often that others should be called first: the
 * route-flap damping of BGP (RFC 2439), applied to endpoints. Thread-safe. While no member is
 * damped, a query costs one volatile read.
 *
 * <p>A member that was missing and returns gets a penalty, which is added to its score. The score
 * halves with each half-life. Above {@code suppress} the member is damped, until its score has
 * fallen to {@code reuse}. Penalties and thresholds are those of BGP implementations: 1000 for a
 * flap, 500 for a lesser change, 2000 and 750 (the defaults of Cisco and others), and at most four
 * half-lives of damping. The half-life is 5 minutes instead of 15, because a damped endpoint is
 * only called last here, not refused.
 *
 * <p>The penalty depends on how the member returned:
 *
 * <ul>
 *   <li>the same process, after it was declared dead: 1000
 *   <li>a new process after a crash, known by its id or by the address of a member that failed: 500
 *   <li>after a suspicion that was wrong: 250
 *   <li>a member that left and joins again, or a service that changes its status: 0
 * </ul>
 *
 * <p>So neither a restart nor a rolling deployment leads to damping, nor does one flap in each
 * half-life. The third flap within minutes does.
 *
 * <p>Another service at the address of a failed member gets no penalty for it. The service becomes
 * known when it is announced, and it gets no calls before.
 *
 * <p>When this node itself or a whole zone was cut off, the members were not at fault: those that
 * return then get no penalty.
 */
public final class FlapScores implements MembershipListener {

  static final double FLAP = 1000;
  static final double RESTART = 500;
  static final double SUSPICION = 250;

  /**
   * Greatest number of endpoints that are remembered. Above it, the one that changed longest ago is
   * dropped.
   */
  static final int MAX_ENDPOINTS = 4096;

  private final GossipProperties.FlapDamping properties;
  private final LongSupplier nanoTime;
  private final double ceiling;
  private final LinkedHashMap<NodeId, FlapRecord> endpoints = new LinkedHashMap<>();
  private volatile AvoidedMembers<NodeId> damped = AvoidedMembers.none();

  /** Starts without any flaps. */
  public FlapScores(GossipProperties.FlapDamping properties) {
    this(properties, System::nanoTime);
  }

  FlapScores(GossipProperties.FlapDamping properties, LongSupplier nanoTime) {
    this.properties = properties;
    this.nanoTime = nanoTime;
    double halfLives =
        (double) properties.maxSuppress().toNanos() / properties.halfLife().toNanos();
    this.ceiling = properties.reuse() * Math.pow(2, halfLives); // RFC 2439 §4.2
  }

  /** Returns the members that are damped now. */
  public AvoidedMembers<NodeId> damped() {
    AvoidedMembers<NodeId> now = damped;
    if (!now.isEmpty() && now.isOver(nanoTime.getAsLong())) {
      return refreshDamped();
    }
    return now;
  }

  /**
   * Returns the flap score of a member.
   *
   * @return {@code null} if it has none, or one below 1
   */
  public synchronized @Nullable FlapScore of(NodeId id) {
    FlapRecord endpoint = endpoints.get(id);
    long now = nanoTime.getAsLong();
    if (endpoint == null || endpoint.score(now) < 1) {
      return null;
    }
    Duration remaining =
        endpoint.isDamped(now) ? Duration.ofNanos(endpoint.dampedUntil() - now) : null;
    return new FlapScore(endpoint.score(now), remaining);
  }

  /** Returns what a member has returned from lately, such as "a crash 40 s ago". */
  public synchronized List<String> returns(NodeId id) {
    FlapRecord endpoint = endpoints.get(id);
    return endpoint == null ? List.of() : endpoint.returns(nanoTime.getAsLong());
  }

  /**
   * Adds a penalty to an endpoint that is no member of the cluster, but is called too: it was
   * unreachable and has returned.
   */
  public synchronized void penalizeReturn(NodeId id) {
    addPenalty(remember(id, new FlapRecord(id, halfLifeNanos())), RESTART, "a closed port");
  }

  @Override
  public synchronized void onEvent(MembershipEvent event, Membership view) {
    Member member = event.member();
    TransitionType type = TransitionType.of(event);
    switch (type) {
      case ISOLATED, CONNECTED -> clearAbsences();
      case ZONE_UNREACHABLE -> ((ZoneUnreachable) event).members().forEach(this::clearAbsence);
      case ZONE_REACHABLE -> ((ZoneReachable) event).members().forEach(this::clearAbsence);
      default -> {
        if (!member.id().equals(view.self().id())) {
          handle(type, member);
        }
      }
    }
  }

  private void handle(TransitionType type, Member member) {
    FlapRecord known = endpoints.get(member.id());
    if (known != null && known.isOfAnotherService(member)) {
      endpoints.remove(member.id());
      refreshDamped();
    }
    switch (type) {
      case SUSPECTED -> remember(member).markAbsent(Absence.SILENT);
      case FAILED -> remember(member).markAbsent(Absence.FAILED);
      case RESTARTED -> addPenalty(remember(member), member, RESTART, "a crash");
      case JOINED -> joined(member);
      case FORGOTTEN -> endpoints.remove(member.id());
      default -> changed(type, member);
    }
  }

  private void changed(TransitionType type, Member member) {
    FlapRecord endpoint = endpoints.get(member.id());
    if (endpoint == null) {
      return;
    }
    if (type == TransitionType.RECOVERED && endpoint.absence() == Absence.SILENT) {
      addPenalty(endpoint, member, SUSPICION, "a wrong suspicion");
    } else if (type == TransitionType.LEFT) {
      endpoint.markAbsent(Absence.NONE);
    }
    endpoint.update(member);
  }

  private void joined(Member member) {
    FlapRecord endpoint = endpoints.get(member.id());
    boolean hasSameId = endpoint != null;
    boolean sameProcess = endpoint != null && endpoint.generation() == member.generation();
    if (endpoint == null) {
      endpoint = takeOverRecord(member);
    }
    if (endpoint == null) {
      return;
    }
    if (endpoint.absence() == Absence.FAILED) {
      addPenalty(
          endpoint,
          member,
          sameProcess ? FLAP : RESTART,
          sameProcess ? "a wrong death" : hasSameId ? "a crash" : "a crash at its address");
    }
    endpoint.update(member);
  }

  /**
   * Returns the record of a member that failed at this address, and gives it to the new member
   * there; {@code null} if there is none.
   */
  private @Nullable FlapRecord takeOverRecord(Member member) {
    InetSocketAddress address = member.address();
    for (Map.Entry<NodeId, FlapRecord> known : endpoints.entrySet()) {
      FlapRecord endpoint = known.getValue();
      if (endpoint.absence() == Absence.FAILED
          && endpoint.address().equals(address)
          && !endpoint.isOfAnotherService(member)) {
        endpoints.remove(known.getKey());
        endpoints.put(member.id(), endpoint);
        return endpoint;
      }
    }
    return null;
  }

  private FlapRecord remember(Member member) {
    FlapRecord endpoint = remember(member.id(), new FlapRecord(member, halfLifeNanos()));
    endpoint.update(member);
    return endpoint;
  }

  /** Returns the record with this id, or {@code newRecord} if there is none. */
  private FlapRecord remember(NodeId id, FlapRecord newRecord) {
    FlapRecord endpoint = endpoints.remove(id);
    if (endpoint == null) {
      endpoint = newRecord;
      if (endpoints.size() >= MAX_ENDPOINTS) {
        endpoints.remove(endpoints.keySet().iterator().next());
      }
    }
    endpoints.put(id, endpoint); // at the end: the first one changed longest ago
    return endpoint;
  }

  private long halfLifeNanos() {
    return properties.halfLife().toNanos();
  }

  private void addPenalty(FlapRecord endpoint, Member member, double penalty, String after) {
    endpoint.update(member);
    addPenalty(endpoint, penalty, after);
  }

  private void addPenalty(FlapRecord endpoint, double penalty, String after) {
    long now = nanoTime.getAsLong();
    boolean wasDamped = endpoint.isDamped(now);
    endpoint.add(penalty, after, ceiling, now);
    endpoint.markAbsent(Absence.NONE);
    double score = endpoint.score(now);
    if (wasDamped || score > properties.suppress()) {
      endpoint.damp(properties.reuse(), now);
      refreshDamped();
    }
  }

  private synchronized AvoidedMembers<NodeId> refreshDamped() {
    long now = nanoTime.getAsLong();
    Map<NodeId, Long> until = new HashMap<>();
    endpoints.forEach((id, endpoint) -> {
      if (endpoint.isDamped(now)) {
        until.put(id, endpoint.dampedUntil());
      }
    });
    damped = AvoidedMembers.of(until, now);
    return damped;
  }

  private void clearAbsence(Member member) {
    FlapRecord endpoint = endpoints.get(member.id());
    if (endpoint != null) {
      endpoint.markAbsent(Absence.NONE);
    }
  }

  private void clearAbsences() {
    endpoints.values().forEach(endpoint -> endpoint.markAbsent(Absence.NONE));
  }

  /**
   * Events were lost, so it is not known which members were missing. Members that were absent
   * before get no penalty.
   */
  @Override
  public synchronized void onResync(Membership view, int dropped) {
    clearAbsences();
  }
}
