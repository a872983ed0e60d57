package io.gossip.swim.view;

import io.gossip.membership.Member;
import io.gossip.membership.MemberStatus;
import io.gossip.membership.Membership;
import io.gossip.membership.NodeId;
import io.gossip.swim.Sharing;
import io.gossip.wire.Update;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The members that this node knows, active and departed, with itself. Finds them by id, handle and
 * address. Also keeps the view hash of the active members and the snapshot for users.
 */
public final class MembershipList {

  private static final int MAX_ZONE_NAMES = 1_000;

  private static final int MAX_VACATED = 256;

  /** Twice the time for which the JVM and the name servers of Kubernetes keep an answer. */
  private static final long VACATED_NANOS = 60_000_000_000L;

  private final Sharing sharing;
  private final HandleIndex byHandle = new HandleIndex();
  private final PeerIndex<NodeId> byId = new PeerIndex<>(peer -> peer.member.id());
  private final PeerIndex<InetSocketAddress> activeByAddress = new PeerIndex<>(Peer::address);
  private final PeerIndex<InetSocketAddress> departedByAddress = new PeerIndex<>(Peer::address);
  private final List<Peer> active = new ArrayList<>();
  private final List<Peer> departed = new ArrayList<>();
  private final SortedMembers activeRecords = new SortedMembers();
  private final SortedMembers departedRecords = new SortedMembers();
  private final Map<String, String> zoneNames = new TreeMap<>();
  private final HashTree tree = new HashTree();
  private final Zones zones;
  private final RecentKeys<InetSocketAddress> vacated =
      new RecentKeys<>(MAX_VACATED, VACATED_NANOS);

  /** The number of active members in this node's zone. They come first in {@link #active}. */
  private int near;

  private Peer self;
  private long viewHash;
  private long version;
  private long lastChange;
  private long longestAbsence;
  private @Nullable Membership snapshot;

  public MembershipList(Peer self, Sharing sharing, long now) {
    this.self = self;
    this.sharing = sharing;
    this.zones = new Zones(self.member.zone());
    index(self);
    changed(now);
  }

  public Peer self() {
    return self;
  }

  /** The view hash. It covers the active members, and this one unless it has left. */
  public long viewHash() {
    return viewHash;
  }

  /** A number that grows with each change of the view. */
  public long version() {
    return version;
  }

  /** The parts of the view hash, by the first bits of the handles. */
  public long[] sums(int bits) {
    return tree.sums(bits, active);
  }

  /** The zones of the active members. */
  public Zones zones() {
    return zones;
  }

  /** The time of the last change that the view hash shows. */
  public long lastChange() {
    return lastChange;
  }

  /** The number of active members, with this one. */
  public int activeCount() {
    return active.size();
  }

  /** An active member by its index. The order has no meaning. */
  public Peer active(int index) {
    return active.get(index);
  }

  /** The number of active members in this node's zone. They have the lowest indexes. */
  public int nearCount() {
    return near;
  }

  /** The number of departed members. */
  public int departedCount() {
    return departed.size();
  }

  /** A departed member by its index. The order has no meaning. */
  public Peer departed(int index) {
    return departed.get(index);
  }

  /**
   * The departed members in no particular order. Of several at one address, only the latest is
   * here.
   */
  public List<Peer> departedByAddress() {
    return departedByAddress.all();
  }

  /** All members, active and departed, in no particular order. */
  public List<Peer> all() {
    return byId.all();
  }

  public int size() {
    return byId.size();
  }

  /** The number of active members with a running suspicion. */
  public int suspicions() {
    int suspicions = 0;
    for (int i = 0; i < active.size(); i++) {
      suspicions += active.get(i).suspicion() == null ? 0 : 1;
    }
    return suspicions;
  }

  @Nullable
  public Peer find(long handle) {
    return byHandle.find(handle);
  }

  @Nullable
  public Peer find(NodeId id) {
    return byId.find(id);
  }

  /**
   * The process that an update is about. It is found without the hash that gives the handle of a
   * record.
   */
  public @Nullable Peer subjectOf(Update update) {
    if (update instanceof Update.Alive alive) {
      Peer peer = find(alive.id());
      return peer != null && peer.member.generation() == alive.generation() ? peer : null;
    }
    return find(update.handle());
  }

  /** The active member that listens at this address. */
  @Nullable
  public Peer activeAt(InetSocketAddress address) {
    return activeByAddress.find(address);
  }

  /** Returns whether no member is at this address now, though one was within the last minute. */
  public boolean wasJustVacated(long now, InetSocketAddress address) {
    return activeAt(address) == null && vacated.contains(now, address);
  }

  /**
   * Returns whether this is a loopback address in a cluster on several machines. There it would
   * lead to another process on each machine.
   */
  public boolean isForeignLoopback(InetSocketAddress address) {
    InetAddress own = self.address().getAddress();
    if (!address.getAddress().isLoopbackAddress() || own.isLoopbackAddress()) {
      return false;
    }
    for (Peer member : active) {
      InetAddress other = member.address().getAddress();
      if (!other.isLoopbackAddress() && !other.equals(own)) {
        return true;
      }
    }
    return false;
  }

  /** The members with a handle above {@code after}, in ascending (unsigned) order of handles. */
  public Iterable<Peer> kept(long after) {
    return after == -1 ? List.of() : byHandle.range(after + 1, -1);
  }

  /**
   * The active members after {@code from} in the order of handles. The lowest handle follows the
   * highest.
   */
  public List<Peer> following(Peer from, int count) {
    return following(from, count, peer -> true);
  }

  /** The same, of the members that are eligible. */
  public List<Peer> following(Peer from, int count, Predicate<Peer> eligible) {
    List<Peer> following = new ArrayList<>(count);
    for (int pass = 0; pass < 2; pass++) {
      for (Peer next : pass == 0 ? kept(from.handle) : kept(0)) {
        if (next == from || following.size() == count) {
          return following;
        }
        if (next.isActive() && eligible.test(next)) {
          following.add(next);
        }
      }
    }
    return following;
  }

  /** The active members before {@code to} in the order of handles: those that watch it. */
  public List<Peer> preceding(Peer to, int count) {
    List<Peer> ring = following(to, active.size());
    return ring.subList(Math.max(0, ring.size() - count), ring.size());
  }

  /**
   * The members with handles from {@code from} to {@code to}, in ascending (unsigned) order of
   * handles.
   */
  public Iterable<Peer> kept(long from, long to) {
    return byHandle.range(from, to);
  }

  /** Returns the name of a zone as one shared object for all its members. */
  public String zoneName(String name) {
    String known = zoneNames.get(name);
    if (known == null) {
      known = name;
      if (zoneNames.size() < MAX_ZONE_NAMES) {
        zoneNames.put(name, name);
      }
    }
    return known;
  }

  /** Adds a new member. The list must not contain a member with its id. */
  public void add(long now, Peer peer) {
    index(peer);
    peer.since = now;
    changed(now);
  }

  /** Notes that a member is alive again, after it was suspected or dead for this time. */
  public void returnedAfter(long nanos) {
    longestAbsence = Math.max(longestAbsence, nanos);
  }

  /** Returns the nanoseconds of the longest absence that has ended since the last call, or 0. */
  public long takeLongestAbsence() {
    long taken = longestAbsence;
    longestAbsence = 0;
    return taken;
  }

  /** Removes a member. */
  public void remove(long now, Peer peer) {
    vacate(now, peer);
    unindex(peer);
    changed(now);
  }

  /** Replaces this node's own entry after it has taken a new generation. */
  public void renewSelf(long now, Peer renewed) {
    unindex(self);
    self = renewed;
    index(renewed);
    changed(now);
  }

  /** Replaces the record of a member. Its id and generation stay the same. */
  public void replace(long now, Peer peer, Member record) {
    assert byHandle.find(peer.handle) == peer : "no longer kept: " + peer.member;
    boolean endedAgain =
        !record.status().isActive() && peer.member.incarnation() != record.incarnation();
    boolean newStatus = peer.member.status() != record.status() || endedAgain;
    long oldHash = viewHash;
    if (keepsIndexKeys(peer.member, record)) {
      uncount(peer);
      peer.member = sharing.shared(record);
      activeRecords.put(peer.member);
      count(peer);
    } else {
      vacate(now, peer);
      removeFromLists(peer);
      peer.member = sharing.shared(record);
      addToLists(peer);
    }
    if (newStatus) {
      if (record.status() == MemberStatus.ALIVE) {
        returnedAfter(now - peer.since);
      }

      peer.since = now;
    }
    version++;
    snapshot = null;
    if (oldHash != viewHash) {
      lastChange = now;
    }
  }

  /**
   * Returns whether the member stays in the same lists and under the same keys, as after most
   * changes.
   */
  private static boolean keepsIndexKeys(Member before, Member after) {
    return before.status().isActive()
        && after.status().isActive()
        && before.address().equals(after.address())
        && before.zone().equals(after.zone());
  }

  /** Replaces the state of a member, also in its record. */
  public void replaceState(long now, Peer peer, VersionedState state) {
    peer.state = sharing.shared(state);
    replace(now, peer, peer.member.withState(peer.state.version(), peer.state.view()));
  }

  /** The view for users. It is the same object until something changes. */
  public Membership snapshot() {
    Membership current = snapshot;
    if (current == null) {
      current =
          new Membership(
              version, viewHash, self.member, activeRecords.view(), departedRecords.view());
      snapshot = current;
    }
    return current;
  }

  private void vacate(long now, Peer peer) {
    if (peer.isActive()) {
      vacated.add(now, peer.address());
    }
  }

  private void changed(long now) {
    version++;
    lastChange = now;
    snapshot = null;
  }

  private void index(Peer peer) {
    peer.member = sharing.shared(peer.member);
    byId.put(peer);
    byHandle.add(peer);
    addToLists(peer);
  }

  private void unindex(Peer peer) {
    removeFromLists(peer);
    byId.remove(peer);
    byHandle.remove(peer);
  }

  private void addToLists(Peer peer) {
    List<Peer> peers = peer.isActive() ? active : departed;
    peer.slot = peers.size();
    peers.add(peer);
    if (peer.isActive()) {
      activeByAddress.put(peer);
      activeRecords.put(peer.member);
      count(peer);
      if (isNear(peer)) {
        swap(peer.slot, near++);
      }
    } else {
      departedByAddress.put(peer);
      departedRecords.put(peer.member);
    }
  }

  private boolean isNear(Peer peer) {
    String zone = self.member.zone();
    return !zone.isEmpty() && zone.equals(peer.member.zone());
  }

  private void swap(int slot, int other) {
    Peer moved = active.set(slot, active.get(other));
    active.set(other, moved);
    active.get(slot).slot = slot;
    moved.slot = other;
  }

  private void removeFromLists(Peer peer) {
    if (peer.isActive() && peer.slot < near) {
      swap(peer.slot, --near);
    }
    List<Peer> peers = peer.isActive() ? active : departed;
    Peer last = peers.remove(peers.size() - 1);
    if (last != peer) {
      peers.set(peer.slot, last);
      last.slot = peer.slot;
    }
    if (peer.isActive()) {
      activeByAddress.remove(peer);
      activeRecords.remove(peer.member.id());
      uncount(peer);
    } else {
      departedByAddress.remove(peer);
      departedRecords.remove(peer.member.id());
    }
  }

  private void count(Peer peer) {
    addToHash(peer.handle, peer.term());
    if (peer != self) {
      zones.add(peer.member);
    }
  }

  private void uncount(Peer peer) {
    addToHash(peer.handle, -peer.term());
    if (peer != self) {
      zones.remove(peer.member);
    }
  }

  private void addToHash(long handle, long term) {
    viewHash += term;
    tree.add(handle, term);
  }
}
