package io.gossip.spring.loadbalancer.damping;

import io.gossip.membership.Member;
import io.gossip.membership.NodeId;
import io.gossip.spring.service.ServiceRecord;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What this node remembers of an endpoint that was missing: its flap score, and how to recognize it
 * when it returns. Not thread-safe.
 */
final class FlapRecord {

  /** Whether the endpoint is missing now, and why. */
  enum Absence {
    /** It is not missing, or is missing through no fault of its own. */
    NONE,
    /** It is under suspicion. */
    SILENT,
    /** It was declared dead. */
    FAILED
  }

  private static final int MAX_RETURNS = 5;

  /** What the endpoint returned from, and when. */
  private record Return(String after, long at) {}

  private final ArrayDeque<Return> returns = new ArrayDeque<>(MAX_RETURNS);
  private final double halfLifeNanos;
  private InetSocketAddress address;
  private @Nullable String service;
  private long generation;
  private Absence absence = Absence.NONE;
  private double score;
  private long scoredAt;
  private boolean damped;
  private long dampedUntil;

  /** Creates the record of an address that only another registry knows: it is no member. */
  FlapRecord(NodeId id, double halfLifeNanos) {
    this.address = InetSocketAddress.createUnresolved(id.value(), 0);
    this.halfLifeNanos = halfLifeNanos;
  }

  FlapRecord(Member member, double halfLifeNanos) {
    this.address = member.address();
    this.service = ServiceRecord.serviceId(member);
    this.generation = member.generation();
    this.halfLifeNanos = halfLifeNanos;
  }

  InetSocketAddress address() {
    return address;
  }

  long generation() {
    return generation;
  }

  Absence absence() {
    return absence;
  }

  void markAbsent(Absence newAbsence) {
    absence = newAbsence;
  }

  /** Returns whether the member offers another service than the endpoint that was missing. */
  boolean isOfAnotherService(Member member) {
    String offered = ServiceRecord.serviceId(member);
    return service != null && offered != null && !service.equalsIgnoreCase(offered);
  }

  /**
   * Takes over what the member announces now. A member that has just started announces no service
   * yet; then the known one is kept.
   */
  void update(Member member) {
    String offered = ServiceRecord.serviceId(member);
    service = offered == null ? service : offered;
    address = member.address();
    generation = member.generation();
  }

  double score(long now) {
    return score * Math.pow(2, -(now - scoredAt) / halfLifeNanos);
  }

  /** Returns what the endpoint has returned from lately, the latest last. */
  List<String> returns(long now) {
    return returns.stream()
        .map(each -> each.after + " " + Duration.ofNanos(now - each.at).toSeconds() + " s ago")
        .toList();
  }

  void add(double penalty, String after, double ceiling, long now) {
    if (returns.size() == MAX_RETURNS) {
      returns.remove();
    }
    returns.add(new Return(after, now));
    score = Math.min(ceiling, score(now) + penalty);
    scoredAt = now;
  }

  /** Damps the endpoint until its score has fallen to {@code reuse}. */
  void damp(double reuse, long now) {
    damped = true;
    dampedUntil = now + (long) (halfLifeNanos * Math.log(score / reuse) / Math.log(2));
  }

  boolean isDamped(long now) {
    return damped && dampedUntil - now > 0;
  }

  long dampedUntil() {
    return dampedUntil;
  }
}
