package io.gossip.swim.view;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One zone or region as this node sees it; a data structure of {@link Zones} and {@code
 * PartitionHold}. Its members are those of the view except this node itself.
 */
public final class Zone {

  /** The state of a zone, as this node sees it. */
  public enum State {
    /** The zone is reachable, as far as is known. */
    CONNECTED,
    /** The zone has been silent, and some of its members are probed. */
    ASKED,
    /** The zone is cut off, and its members are not declared dead. */
    HELD,
    /**
     * The zone is still cut off, but the hold time has ended: its members are declared dead again.
     */
    GIVEN_UP
  }

  /** An answer of one member. */
  record Sign(long handle, long at) {}

  /**
   * The number of answering members that shows that a zone is reachable; half of a smaller zone.
   */
  static final int ENOUGH = 3;

  public final String name;

  /** The region that it belongs to, if its name contains one. */
  final @Nullable public Zone region;

  /** Whether this node is in it. */
  public final boolean own;

  public int members;
  public int suspects;

  public State state = State.CONNECTED;

  /** The time at which it got its state. */
  public long since;

  /** The time at which its latest hold ends or has ended. */
  public long holdEnds;

  /** The number of times that its state was checked since it was asked. */
  public int checksDone;

  /** The time at which a member last answered a probe. */
  public long lastAnswer = Peer.NEVER;

  /** The time at which enough members last answered, after the zone had been asked. */
  public long answeredAt = Peer.NEVER;

  /**
   * Whether a member was heard without answering probes while the zone was held: the network is
   * then cut in one direction only.
   */
  public boolean isHeard;

  /** The time at which it was last found to be reachable again after a hold. */
  public long backAt = Peer.NEVER;

  /**
   * The latest answer of each member, for as many members as are needed; empty while it is
   * connected.
   */
  List<Sign> recentAnswers = List.of();

  Zone(String name, @Nullable Zone region, boolean own) {
    this.name = name;
    this.region = region;
    this.own = own;
  }

  public void enter(State next, long now) {
    state = next;
    since = now;
    checksDone = 0;
    isHeard = false;
    if (next == State.CONNECTED) {
      recentAnswers = List.of();
    } else if (next == State.ASKED) {
      recentAnswers = new ArrayList<>(ENOUGH);
    }
  }

  /** Returns the number of its members, this node included. */
  public int size() {
    return members + (own ? 1 : 0);
  }

  /** Returns whether it is known to be cut off, whether its hold has ended or not. */
  public boolean isUnreachable() {
    return state == State.HELD || state == State.GIVEN_UP;
  }

  public boolean mostAreSuspect() {
    return 2 * suspects > size();
  }

  /** Returns the number of members that must answer to show that it is reachable. */
  public int answersNeeded() {
    return Math.max(1, Math.min(ENOUGH, (size() + 1) / 2));
  }

  /**
   * Returns the number of members that have answered recently; this node counts if it is in the
   * zone.
   */
  public int answers() {
    return recentAnswers.size() + (own ? 1 : 0);
  }

  /**
   * Records that a member answered, and removes answers before {@code oldest}. Returns whether the
   * member had no answer here yet.
   */
  public boolean recordAnswer(long handle, long now, long oldest) {
    boolean isNew = !hasAnswerOf(handle);
    recentAnswers.removeIf(sign -> sign.handle() == handle || sign.at() < oldest);
    if (recentAnswers.size() < ENOUGH) {
      recentAnswers.add(new Sign(handle, now));
    }
    return isNew;
  }

  public boolean hasAnswerOf(long handle) {
    for (int i = 0; i < recentAnswers.size(); i++) {
      if (recentAnswers.get(i).handle() == handle) {
        return true;
      }
    }
    return false;
  }
}
