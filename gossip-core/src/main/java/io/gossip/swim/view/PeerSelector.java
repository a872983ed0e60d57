package io.gossip.swim.view;

import io.gossip.membership.MemberStatus;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;

/**
 * Picks random members: with equal chances, as relays from as many zones as possible, or for gossip
 * mostly from this node's zone. In a large cluster only {@link #pickRare} searches all members.
 */
public final class PeerSelector {

  private static final int SMALL = 32;
  private static final int TRIES_PER_PEER = 8;

  /** In a large cluster, many more tries still cost less than a search of all members. */
  private static final int MEMBERS_PER_RARE_TRY = 16;

  private final MembershipList list;
  private final RandomGenerator random;
  private final double crossZoneShare;

  public PeerSelector(MembershipList list, RandomGenerator random, double crossZoneShare) {
    this.list = list;
    this.random = random;
    this.crossZoneShare = crossZoneShare;
  }

  /** Picks up to {@code count} different active members other than this one, with equal chances. */
  public List<Peer> pick(int count, Predicate<Peer> eligible) {
    return pick(0, list.activeCount(), count, eligible);
  }

  /**
   * Picks members in the same way where only a few may be eligible. If random tries do not find
   * enough, it searches all members.
   */
  public List<Peer> pickRare(int count, Predicate<Peer> eligible) {
    int all = list.activeCount();
    if (all <= SMALL) {
      return pick(count, eligible);
    }
    List<Peer> chosen =
        pickByTrying(
            0, all, count, Math.max(TRIES_PER_PEER * count, all / MEMBERS_PER_RARE_TRY), eligible);
    return chosen.size() < count ? pickFromAll(0, all, count, eligible) : chosen;
  }

  /**
   * Picks up to {@code count} different active members other than this one. On average a fixed
   * share is from other zones, however many members these have, and the rest from this node's zone.
   * If one side has too few members, the other side provides the rest.
   */
  public List<Peer> pickForGossip(int count, Predicate<Peer> eligible) {
    int near = list.nearCount();
    int all = list.activeCount();
    if (near <= 1 || near == all) { // no other member is in its zone, or all are
      return pick(count, eligible);
    }
    double share = crossZoneShare * count;
    int across = (int) share + (random.nextDouble() < share - (int) share ? 1 : 0);
    List<Peer> chosen = new ArrayList<>(pick(0, near, count - across, eligible));
    chosen.addAll(pick(near, all, across, eligible));
    if (chosen.size() < count) {
      chosen.addAll(
          pick(count - chosen.size(), peer -> eligible.test(peer) && !chosen.contains(peer)));
    }
    return chosen;
  }

  /** Picks up to {@code count} other active members of this node's zone. */
  public List<Peer> pickNear(int count, Predicate<Peer> eligible) {
    return pick(0, list.nearCount(), count, eligible);
  }

  private List<Peer> pick(int from, int to, int count, Predicate<Peer> eligible) {
    return to - from <= SMALL
        ? pickFromAll(from, to, count, eligible)
        : pickByTrying(from, to, count, TRIES_PER_PEER * count, eligible);
  }

  /**
   * Picks up to {@code count} relays for a ping to {@code target}: alive, and in different zones if
   * possible.
   */
  public List<Peer> relays(int count, Peer target) {
    List<Peer> candidates =
        pick(2 * count, peer -> peer != target && peer.status() == MemberStatus.ALIVE);
    List<Peer> chosen = new ArrayList<>(count);
    for (int i = 0; i < candidates.size() && chosen.size() < count; i++) {
      if (!hasZone(chosen, candidates.get(i).member.zone())) {
        chosen.add(candidates.get(i));
      }
    }
    for (int i = 0; i < candidates.size() && chosen.size() < count; i++) {
      if (!chosen.contains(candidates.get(i))) {
        chosen.add(candidates.get(i));
      }
    }
    return chosen;
  }

  private static boolean hasZone(List<Peer> chosen, String zone) {
    for (int i = 0; i < chosen.size(); i++) {
      if (chosen.get(i).member.zone().equals(zone)) {
        return true;
      }
    }
    return false;
  }

  private List<Peer> pickFromAll(int from, int to, int count, Predicate<Peer> eligible) {
    List<Peer> pool = new ArrayList<>();
    for (int i = from; i < to; i++) {
      Peer peer = list.active(i);
      if (peer != list.self() && eligible.test(peer)) {
        pool.add(peer);
      }
    }
    int wanted = Math.min(count, pool.size());
    for (int i = 0; i < wanted; i++) {
      int other = i + random.nextInt(pool.size() - i);
      Peer swapped = pool.get(i);
      pool.set(i, pool.get(other));
      pool.set(other, swapped);
    }
    return pool.subList(0, wanted);
  }

  private List<Peer> pickByTrying(
      int from, int to, int count, int mostTries, Predicate<Peer> eligible) {
    List<Peer> chosen = new ArrayList<>(count);
    for (int tries = mostTries; tries > 0 && chosen.size() < count; tries--) {
      Peer peer = list.active(from + random.nextInt(to - from));
      if (peer != list.self() && eligible.test(peer) && !chosen.contains(peer)) {
        chosen.add(peer);
      }
    }
    return chosen;
  }
}
