package io.gossip.swim.join;

import io.gossip.swim.Seed;
import io.gossip.swim.SwimReport.SeedReport;
import io.gossip.swim.view.MembershipList;
import io.gossip.swim.view.Peer;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * One configured seed: the addresses that its name resolves to, the times of the next look-up and
 * the next attempt, and the result of the last attempt.
 */
final class SeedContact {

  /**
   * The number of times in a row that this node itself must have answered at an address, and no
   * other member, before the address counts as its own. Once proves nothing: a virtual address
   * leads to any of several members.
   */
  private static final int SELF_ANSWERS_NEEDED = 3;

  /** The first pause of the search at an address where some process has taken the connection. */
  private static final long FIRST_REST_NANOS = 500_000_000L;

  private record Rest(long until, long nanos) {}

  final Seed seed;

  /** The time of the last look-up that was begun. */
  long lookedUpAt = Peer.NEVER;

  /** The time of the next look-up. */
  long lookUpAt;

  /**
   * The time at which all addresses are asked next. A new address is asked as soon as it is found.
   */
  long askAt;

  /** The pause that follows the next attempt. */
  long pause;

  /** Whether the current look-up leads to a question to all addresses, or only to the new ones. */
  boolean asksAll;

  /** The source that lists the seed; {@code null} if it is configured. */
  @Nullable SourceContact source;

  private final Map<InetSocketAddress, Integer> selfAnswers = new LinkedHashMap<>();
  private final Map<InetSocketAddress, Rest> rests = new LinkedHashMap<>();
  private List<InetSocketAddress> addresses = List.of();
  private boolean lookedUp;
  private boolean wasAnsweredByMember;

  /** The handle of the process that answered last, which may announce another address. */
  private long answeredBy;

  private long resolvedAt = Peer.NEVER;
  private @Nullable Boolean reachable;
  private long lastContact = Peer.NEVER;
  private @Nullable String problem;

  SeedContact(Seed seed, long pause) {
    this.seed = seed;
    this.pause = pause;
  }

  /** Returns the contact for an address that needs no look-up. */
  static SeedContact at(long now, InetSocketAddress address) {
    SeedContact contact =
        new SeedContact(new Seed(address.getAddress().getHostAddress(), address.getPort()), 0);
    contact.resolved(now, List.of(address));
    return contact;
  }

  /** Returns whether a look-up has ended before, with or without addresses. */
  boolean isLookedUp() {
    return lookedUp;
  }

  /**
   * Handles the result of a look-up. If the name does not resolve, the known addresses are kept,
   * because the name server may be down. But they are no longer current.
   *
   * @return the addresses to ask now
   */
  List<InetSocketAddress> resolved(long now, List<InetSocketAddress> found) {
    lookedUp = true;
    resolvedAt = found.isEmpty() ? Peer.NEVER : now;
    List<InetSocketAddress> asked = new ArrayList<>();
    if (found.isEmpty()) {
      reachable = false;
      problem = "the name does not resolve";
      asked.addAll(asksAll ? addresses : List.of());
    } else {
      for (InetSocketAddress address : found) {
        if (asksAll || !addresses.contains(address)) {
          asked.add(address);
        }
      }
      addresses = List.copyOf(found);
      selfAnswers.keySet().retainAll(addresses);
      rests.keySet().retainAll(addresses);
    }
    asksAll = false;
    return asked;
  }

  /** Returns the addresses of the last look-up that found any. */
  List<InetSocketAddress> addresses() {
    return addresses;
  }

  /** Returns whether the last look-up has found addresses, and not before this time. */
  boolean isResolvedSince(long time) {
    return resolvedAt != Peer.NEVER && resolvedAt >= time;
  }

  /** Records that another member has answered at this address. */
  void answeredByMember(long now, InetSocketAddress address) {
    selfAnswers.remove(address);
    wasAnsweredByMember = true;
    answered(now);
  }

  /** Records that this node itself has answered at this address. */
  void answeredByThisNode(long now, InetSocketAddress address) {
    selfAnswers.merge(address, 1, Integer::sum);
    answered(now);
  }

  /** Records which process has answered, with an acceptance or that it is busy. */
  void answeredBy(long handle) {
    answeredBy = handle;
  }

  /**
   * Records the end of an attempt. The search asks a process that has not become a member less and
   * less often.
   */
  void attemptEnded(long now, InetSocketAddress address, boolean wasReached, long longestNanos) {
    Rest last = rests.remove(address);
    if (wasReached && addresses.contains(address)) {
      long nanos = last == null ? FIRST_REST_NANOS : Math.min(longestNanos, 2 * last.nanos);
      rests.put(address, new Rest(now + nanos, nanos));
    }
  }

  boolean isWorthKnocking(long now, InetSocketAddress address) {
    Rest rest = rests.get(address);
    return rest == null || now >= rest.until;
  }

  void forgetAnswers() {
    rests.clear();
  }

  /** Returns whether a member is known to be behind the seed; it may be this node. */
  boolean leadsToMember(MembershipList list) {
    Peer last = list.find(answeredBy);
    return memberIn(list) != null || hasVirtualAddress() || (last != null && last.isActive());
  }

  private void answered(long now) {
    lastContact = now;
    markReachable();
  }

  /**
   * Marks the seed as reachable, because a member is known at its address. It need not be asked.
   */
  void markReachable() {
    reachable = true;
    problem = null;
  }

  void failed(String reason) {
    reachable = false;
    problem = reason;
  }

  /** Returns whether one of the addresses is a virtual one with this node behind it. */
  boolean hasVirtualAddress() {
    return !selfAnswers.isEmpty();
  }

  /**
   * Returns whether the seed leads to this node, which listens at {@code own}. It may lead to other
   * members as well.
   */
  boolean includesThisNode(InetSocketAddress own) {
    return addresses.contains(own) || hasVirtualAddress();
  }

  /** Returns whether the seed leads to this node and to no other, as far as this is known. */
  boolean isOnlyThisNode(InetSocketAddress own) {
    for (InetSocketAddress address : addresses) {
      if (!address.equals(own)
          && selfAnswers.getOrDefault(address, 0) < answersNeeded(address, own)) {
        return false;
      }
    }
    return !addresses.isEmpty();
  }

  /** The node's own port at the other address of localhost is no virtual address. */
  private static int answersNeeded(InetSocketAddress address, InetSocketAddress own) {
    boolean isOwnPort =
        own.getAddress().isLoopbackAddress()
            && address.getAddress().isLoopbackAddress()
            && address.getPort() == own.getPort();
    return isOwnPort ? 1 : SELF_ANSWERS_NEEDED;
  }

  SeedReport report(long now, MembershipList list) {
    Peer member = memberIn(list);
    long last = lastContact;
    if (member != null) {
      last = last == Peer.NEVER ? member.lastHeard() : Math.max(last, member.lastHeard());
    }
    return new SeedReport(
        seed,
        addresses,
        member == null ? reachable : Boolean.TRUE,
        last == Peer.NEVER ? null : Duration.ofNanos(now - last),
        member == null ? problem : null);
  }

  /** Returns whether another member has answered at one of the addresses, or is known there. */
  boolean hasLedToOtherMember(MembershipList list) {
    return wasAnsweredByMember
        || addresses.stream()
            .anyMatch(address ->
                list.activeAt(address) != null && !address.equals(list.self().address()));
  }

  /** Returns the member at one of the seed's addresses; it may be this node. */
  @Nullable Peer memberIn(MembershipList list) {
    for (InetSocketAddress address : addresses) {
      Peer member = list.activeAt(address);
      if (member != null) {
        return member;
      }
    }
    return null;
  }
}
