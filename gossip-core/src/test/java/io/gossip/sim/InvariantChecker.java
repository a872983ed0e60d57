package io.gossip.sim;

import io.gossip.membership.Member;
import io.gossip.membership.MemberStatus;
import io.gossip.membership.Membership;
import io.gossip.membership.MembershipEvent;
import io.gossip.membership.NodeId;
import io.gossip.swim.SwimConfig;
import io.gossip.swim.SwimReport.Phase;
import io.gossip.wire.Message;
import io.gossip.wire.Update;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Checks the rules for the view of one process that must hold at every moment, under any faults.
 *
 * <p>S1: no record is replaced by one of lower precedence, except that a packet from a member
 * itself ends its suspicion. S2: no node knows something about a member that the member never said
 * ({@link MemberHistory}), and a member is named as an accuser only if its probe failed. S3: a
 * member that was DEAD or LEFT is ALIVE again only with a higher incarnation or generation, also
 * after it was forgotten, as long as its tombstone is kept. S5: a member that has left is never
 * declared dead. S6: a running process sees itself as ALIVE, and refutes an accusation in the turn
 * in which it receives it ({@link ReceivedDatagram}). S7: no member of another cluster is in the
 * view. S8: the events, applied in order, give the view. S9: a process whose id another process
 * also has takes at most five new generations, and then stops.
 *
 * <p>A full check looks at every record that has changed. A light one, for worlds of thousands,
 * looks at the members that had events, and at all members from time to time.
 */
@SuppressWarnings("ReferenceEquality") // the same object needs no second check
final class InvariantChecker {
  private static final int MIN_CHANGES_BETWEEN_FULL_CHECKS = 64;
  private static final int MANY = 64;
  private static final int MAX_RENEWALS = 5;
  private static final Member[] NO_MEMBERS = {};
  private static final int[] NO_TIMES = {};

  private final NodeId self;
  private final MemberHistory memberHistory;
  private final long tombstoneNanos;
  private final String cluster;
  private final RareEventCounts rareEvents;
  private final @Nullable ReceivedDatagram received; // null in a light check

  // Indexed by the numbers of MemberHistory: the last record seen, kept when the member is
  // forgotten; the
  // time in milliseconds when a member departed; and whether the events say that it is in the view.
  private Member[] seen = NO_MEMBERS;
  private int[] departedAt = NO_TIMES;
  private final BitSet present = new BitSet();
  private Map<Integer, Member> fromEvents = new LinkedHashMap<>();
  private @Nullable Membership last; // null in a light check
  private long lastVersion = -1;
  private int unseenChanges;
  private int renewals = -1; // since the last id conflict
  private long generation = -1;

  InvariantChecker(
      NodeId self,
      SwimConfig config,
      MemberHistory memberHistory,
      RareEventCounts rareEvents,
      boolean full) {
    this.self = self;
    this.memberHistory = memberHistory;
    this.rareEvents = rareEvents;
    cluster = config.cluster();
    tombstoneNanos = config.tombstoneRetention().toNanos() / 100 * 95; // its clock may go faster
    received = full ? new ReceivedDatagram(cluster) : null;
  }

  // S8, first part: the events about a member are in a valid order

  void published(MembershipEvent event) {
    if (event instanceof MembershipEvent.ZoneUnreachable cut) {
      publishedAboutZone(cut, cut.members());
      return;
    }
    if (event instanceof MembershipEvent.ZoneReachable healed) {
      publishedAboutZone(healed, healed.members());
      return;
    }
    NodeId id = event.member().id();
    if (id.equals(self)) {
      if (event instanceof MembershipEvent.Conflict) {
        renewals = 0;
      }
      return;
    }
    int number = number(event.member());
    Member before = replayed(number);
    String fault = EventRules.fault(event, before);
    if (fault != null) {
      boolean calledDead =
          before != null
              && before.status() == MemberStatus.LEFT
              && event instanceof MembershipEvent.Failed;
      throw new Violation(
          (calledDead ? "S5: " : "S8: ") + self + " published " + event + ", but " + fault);
    }
    if (event instanceof MembershipEvent.Forgotten) {
      fromEvents.remove(number);
      present.clear(number);
    } else {
      fromEvents.put(number, event.member());
      present.set(number);
    }
  }

  /** Checks one event about many members as if each of them had its own event. */
  private void publishedAboutZone(MembershipEvent event, List<Member> members) {
    for (Member member : members) {
      int number = number(member);
      Member before = replayed(number);
      String fault = EventRules.faultOfZone(event, member, before);
      if (fault != null || member.id().equals(self)) {
        throw new Violation("S8: " + self + " published " + event + ", but " + fault);
      }
      fromEvents.put(number, member);
    }
  }

  private int number(Member member) {
    int number = memberHistory.number(member.id());
    if (number < 0) {
      throw new Violation("S2: " + self + " sees " + member + ", but no process ever had this id");
    }
    return number;
  }

  /** Returns the record of a member according to the events. */
  private @Nullable Member replayed(int number) {
    Member news = fromEvents.get(number);
    return news != null ? news : present.get(number) ? seen[number] : null;
  }

  // Datagrams that the process receives, and its answers

  /** Reads a datagram that is about to be handled. */
  void readDatagram(ByteBuffer datagram) {
    if (received != null) {
      received.read(datagram);
    }
  }

  /** Returns the messages of the datagram that is being handled. */
  List<Message> messages() {
    return received == null ? List.of() : received.messages();
  }

  /**
   * Returns whether the datagram comes from another member in the view, and from the address of
   * that member.
   */
  boolean isFromMember(InetSocketAddress from, Membership view) {
    Member sender = received == null ? null : memberHistory.latestRecordOf(received.sender());
    Member known = sender == null ? null : find(view.members(), sender.id());
    return known != null
        && sender != null
        && !known.equals(view.self())
        && known.generation() == sender.generation()
        && known.address().equals(from);
  }

  /** Returns the messages of a datagram that this process sends. */
  List<Message> read(ByteBuffer datagram) {
    return received == null ? List.of() : received.peek(datagram);
  }

  /** Returns whether the datagram is unreadable or of another cluster. */
  boolean isForeignDatagram() {
    return received != null && received.isForeign();
  }

  /**
   * Returns how many bytes may go back for the datagram that is being handled, if its sender is not
   * a member (B5).
   */
  int mayAnswer(ByteBuffer datagram) {
    return received != null && received.isForeign() ? 0 : datagram.remaining();
  }

  /** Returns whether a member has this address that may get answers of any length. */
  static boolean isMemberAt(InetSocketAddress address, Membership view) {
    for (Member member : view.members()) {
      if (member.address().equals(address)) {
        return true;
      }
    }
    for (Member departed : view.departed()) {
      if (departed.status() == MemberStatus.DEAD && departed.address().equals(address)) {
        return true;
      }
    }
    return false;
  }

  /** Checks the process after it has handled the datagram. */
  void checkAfterDatagram(Member before, Member after, Phase phase) {
    if (received != null) {
      if (!memberHistory.allowsFalseAccusations()) {
        received.answered(before, after, phase);
      }
      rareEvents.heard(before, after, received.messages());
      for (Message message : received.messages()) {
        if (message instanceof Update.Alive alive && isForgotten(alive)) {
          rareEvents.add(RareEvent.TOMBSTONE_HIT, 1);
        } else if (message instanceof Update.Suspect suspect) {
          memberHistory.checkAccusers(suspect.handle(), suspect.incarnation(), suspect.charges());
        } else if (message instanceof Update.Dead dead) {
          memberHistory.checkAccusers(dead.handle(), dead.incarnation(), dead.charges());
        }
      }
    }
  }

  private boolean isForgotten(Update.Alive news) {
    int number = memberHistory.number(news.id());
    Member kept = number >= 0 && number < seen.length ? seen[number] : null;
    return kept != null
        && !present.get(number)
        && !kept.id().equals(self)
        && kept.generation() == news.generation();
  }

  // The view, after each turn

  void checkView(long now, Membership view, Phase phase) {
    if (view.version() == lastVersion && (view == last || received == null)) {
      checkReportedMembers(now, view); // an event about a zone need not change the view
      return;
    }
    if (view.version() <= lastVersion) {
      throw new Violation(self + ": view " + view.version() + " follows " + lastVersion);
    }
    unseenChanges += (int) (view.version() - lastVersion);
    lastVersion = view.version();
    if (received != null) {
      Membership before = last;
      last = view;
      checkChanges(now, before == null ? List.of() : before.members(), view.members(), true);
      checkChanges(now, before == null ? List.of() : before.departed(), view.departed(), false);
    } else if (unseenChanges
        >= Math.max(MIN_CHANGES_BETWEEN_FULL_CHECKS, view.members().size() / 4)) {
      checkWholeView(now, view);
    }
    checkSelf(view, phase);
    checkReportedMembers(now, view);
    checkNumber(view);
  }

  /** Checks every record of the view. */
  void checkWholeView(long now, Membership view) {
    unseenChanges = 0;
    checkChanges(now, List.of(), view.members(), true);
    checkChanges(now, List.of(), view.departed(), false);
    checkNumber(view);
  }

  private void checkSelf(Membership view, Phase phase) {
    MemberStatus own = view.self().status();
    boolean ending = phase == Phase.LEAVING || phase == Phase.LEFT || phase == Phase.CONFLICT;
    if (!view.self().id().equals(self) || (own != MemberStatus.ALIVE && !ending)) {
      throw new Violation("S6: " + self + " sees itself as " + view.self() + " in phase " + phase);
    }
    if (own == MemberStatus.ALIVE && !view.self().equals(find(view.members(), self))) {
      throw new Violation("S6: " + self + " is not in its own view");
    }
    if (view.self().generation() != generation) {
      generation = view.self().generation();
      if (++renewals > MAX_RENEWALS) {
        throw new Violation("S9: " + self + " has taken " + renewals + " new generations");
      }
    }
  }

  /** Compares two lists, which are ordered by id, and checks the records that are new. */
  private void checkChanges(long now, List<Member> before, List<Member> after, boolean active) {
    Iterator<Member> olds = before.iterator();
    Member old = next(olds);
    Member previous = null;
    boolean changed = false;
    for (Member member : after) {
      boolean same = member == old;
      if (previous != null && (changed || !same)) {
        checkOrder(previous, member);
      }
      if (same) {
        old = next(olds);
      } else {
        checkChange(now, member, active);
        while (old != null && old.id().compareTo(member.id()) <= 0) {
          old = next(olds);
        }
      }
      changed = !same;
      previous = member;
    }
  }

  private static @Nullable Member next(Iterator<Member> members) {
    return members.hasNext() ? members.next() : null;
  }

  private void checkOrder(Member one, Member next) {
    if (one.id().compareTo(next.id()) >= 0) {
      throw new Violation(self + ": view is out of order at " + next);
    }
  }

  private void checkChange(long now, Member member, boolean active) {
    if (active != member.status().isActive()) {
      throw new Violation(self + ": " + member + " is in the wrong list of the view");
    }
    checkRecord(now, number(member), member);
  }

  /** Checks that the view has the records from the events, whether it has changed or not. */
  private void checkReportedMembers(long now, Membership view) {
    if (fromEvents.isEmpty()) {
      return;
    }
    for (Map.Entry<Integer, Member> news : List.copyOf(fromEvents.entrySet())) {
      Member expected = news.getValue();
      Member member = find(view.members(), expected.id());
      if (member == null) {
        member = find(view.departed(), expected.id());
      }
      if (member == null) {
        throw new Violation("S8: " + self + " has no record of " + expected + " from its events");
      }
      checkRecord(now, news.getKey(), member);
    }
    if (fromEvents.size() > MANY) {
      fromEvents = new LinkedHashMap<>(); // clear() would keep a large table
    } else {
      fromEvents.clear();
    }
  }

  private void checkNumber(Membership view) {
    int others = view.members().size() + view.departed().size();
    others -= find(view.members(), self) == null ? 0 : 1;
    others -= find(view.departed(), self) == null ? 0 : 1;
    if (others != present.cardinality()) {
      throw new Violation(
          "S8: " + self + " sees " + others + " others, its events give " + present.cardinality());
    }
  }

  private void checkRecord(long now, int number, Member member) {
    Member before = number < seen.length ? seen[number] : null;
    boolean isSelf = member.id().equals(self);
    Member replayed = replayed(number);
    if (!isSelf && replayed != member && (replayed == null || !EventRules.same(replayed, member))) {
      throw new Violation("S8: " + self + " sees " + member + ", its events say " + replayed);
    }
    if (before == member) {
      return;
    }
    if (before != null) {
      checkSuccession(now, number, before, member);
    }
    if (!isSelf) {
      memberHistory.check(self, cluster, member);
    }
    keep(now, number, member);
  }

  private void keep(long now, int number, Member member) {
    if (number >= seen.length) {
      seen = Arrays.copyOf(seen, memberHistory.count());
    }
    seen[number] = member;
    if (!member.status().isActive()) {
      if (number >= departedAt.length) {
        departedAt = Arrays.copyOf(departedAt, memberHistory.count());
      }
      departedAt[number] = (int) (now / 1_000_000);
    }
  }

  private void checkSuccession(long now, int number, Member old, Member member) {
    boolean suspicionEnded =
        old.status() == MemberStatus.SUSPECT
            && member.status() == MemberStatus.ALIVE
            && old.generation() == member.generation()
            && old.incarnation() == member.incarnation();
    boolean tombstoneExpired =
        !old.status().isActive() && now - departedAt[number] * 1_000_000L >= tombstoneNanos;
    if (isBelow(member, old) && !suspicionEnded && !tombstoneExpired) {
      boolean calledDead =
          old.status() == MemberStatus.LEFT && member.status() == MemberStatus.DEAD;
      String rule = old.status().isActive() ? "S1: " : calledDead ? "S5: " : "S3: ";
      throw new Violation(rule + self + " has " + member + " after " + old);
    }
    if (old.state() != member.state() && old.status().isActive() && member.status().isActive()) {
      memberHistory.checkKept(self, old, member);
    }
  }

  /**
   * Returns whether a record has lower precedence than the one that it replaces. The engine has its
   * own version of this rule.
   */
  private static boolean isBelow(Member member, Member old) {
    if (member.generation() != old.generation()) {
      return member.generation() < old.generation();
    }
    if (member.stateVersion() < old.stateVersion() && old.status().isActive()) {
      return true; // a departed member may have been forgotten, and is then learned again
    }
    boolean left = member.status() == MemberStatus.LEFT;
    if (left || old.status() == MemberStatus.LEFT) {
      return !left;
    }
    int byIncarnation = Integer.compareUnsigned(member.incarnation(), old.incarnation());
    return byIncarnation < 0 || (byIncarnation == 0 && member.status().compareTo(old.status()) < 0);
  }

  private static @Nullable Member find(List<Member> ordered, NodeId id) {
    int low = 0;
    int high = ordered.size() - 1;
    while (low <= high) {
      int middle = (low + high) >>> 1;
      Member member = ordered.get(middle);
      int order = member.id().compareTo(id);
      if (order == 0) {
        return member;
      }
      if (order < 0) {
        low = middle + 1;
      } else {
        high = middle - 1;
      }
    }
    return null;
  }
}
