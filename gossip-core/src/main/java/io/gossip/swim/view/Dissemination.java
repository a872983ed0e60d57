package io.gossip.swim.view;

import io.gossip.wire.Update;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.function.ToIntFunction;
import org.jspecify.annotations.Nullable;

/**
 * The rumors that wait to be sent: SWIM's dissemination component (§4.1). There is one queue for
 * news about the members and one for their state.
 *
 * <p>Of each member only the newest rumor of a kind waits. Rumors that were sent least often go
 * first, of these the larger, of these the older. Each is sent {@link #limit} times and then
 * forgotten. If many wait, each is sent less often, so that the queue becomes empty. If a member
 * misses a rumor because of that, a repair brings it the news.
 */
public final class Dissemination {

  /** Takes rumors, usually into the rest of a packet. It must not call back. */
  public interface Offer {
    /** Takes the update. Returns false if it does not fit. */
    boolean offer(Update update);
  }

  /** The search for rumors that fit a packet ends after this many refusals in a row. */
  private static final int MAX_MISSES = 8;

  /** State gets at least one in this many bytes while both kinds wait. */
  private static final int STATE_SHARE = 4;

  /** If more rumors than this wait, each of them is sent less often. */
  private static final int MANY_RUMORS = 100;

  /**
   * If many rumors wait, each is still sent this many times. With fewer, too many members would
   * miss it.
   */
  private static final int MIN_TRANSMISSIONS = 3;

  /** The rumors that may wait for each member of the cluster. */
  public static final int RUMORS_PER_MEMBER = 2;

  private static final int TRANSMISSIONS_AFTER_BROADCAST = 2;
  private static final int MIN_CAPACITY = 100;

  private final int multiplier;
  private final int maxCapacity;
  private final ToIntFunction<Update> sizeOf;
  private final RumorQueue membership = new RumorQueue();
  private final RumorQueue state = new RumorQueue();

  private int capacity;
  private long sequence;
  private long dropped;

  /**
   * The bytes that state may take before membership. They are saved up while the next state rumor
   * is larger.
   */
  private int stateCredit;

  public Dissemination(int multiplier, int capacity, ToIntFunction<Update> sizeOf) {
    if (multiplier < 1 || capacity < 1) {
      throw new IllegalArgumentException(
          "multiplier and capacity must be at least 1, but were " + multiplier + ", " + capacity);
    }
    this.multiplier = multiplier;
    this.maxCapacity = capacity;
    this.capacity = capacity;
    this.sizeOf = sizeOf;
  }

  /** Adapts the capacity to the size of the cluster: twice as many rumors as members may wait. */
  public void adaptCapacity(int members) {
    capacity = Math.min(maxCapacity, Math.max(MIN_CAPACITY, RUMORS_PER_MEMBER * members));
    while (size() > capacity) {
      dropMostSent();
    }
  }

  /**
   * Queues an update. It replaces a waiting one about the same member and of the same kind.
   *
   * @param urgent whether this node is the first to know it, and has to broadcast it
   */
  public void add(Update update, boolean urgent) {
    RumorQueue queue = update instanceof Update.State ? state : membership;
    long subject = update.handle();
    Rumor waiting = queue.get(subject);
    forget(waiting, queue);
    if (size() == capacity) {
      dropMostSent();
    }
    Update newest = waiting == null ? update : completed(waiting.update(), update);
    Rumor rumor = new Rumor(newest, subject, sizeOf.applyAsInt(newest), sequence++);
    queue.add(rumor);
    if (urgent) {
      queue.urgent.add(subject);
    }
  }

  /**
   * Returns the update to queue. If the record of a new member still waits, a higher incarnation is
   * written into that record.
   */
  private static Update completed(Update waiting, Update news) {
    return waiting instanceof Update.Alive alive && news instanceof Update.Refuted refuted
        ? alive.withIncarnation(refuted.incarnation(), refuted.signature())
        : news;
  }

  /** Removes all rumors about this member. */
  public void remove(long handle) {
    forget(membership.get(handle), membership);
    forget(state.get(handle), state);
  }

  /** Removes the matching rumors, except those that still have to be broadcast. */
  public void removeUnlessUrgent(Predicate<Update> matches) {
    for (RumorQueue queue : List.of(membership, state)) {
      for (Rumor rumor : queue.all()) {
        if (!queue.urgent.contains(rumor.subject()) && matches.test(rumor.update())) {
          queue.remove(rumor);
        }
      }
    }
  }

  /** Returns whether a rumor with the state of this member waits. */
  boolean hasStateRumor(long handle) {
    return state.get(handle) != null;
  }

  /** Removes the suspicion of this member. Other news about it stays. */
  public void removeSuspicion(long handle) {
    Rumor rumor = membership.get(handle);
    if (rumor != null && rumor.update() instanceof Update.Suspect) {
      forget(rumor, membership);
    }
  }

  public boolean isEmpty() {
    return size() == 0;
  }

  public int size() {
    return membership.size() + state.size();
  }

  /**
   * Returns how many rumors were dropped for lack of room, whether they had been sent before or
   * not.
   */
  public long dropped() {
    return dropped;
  }

  /**
   * Returns how often a rumor is sent in a cluster of this size: λ · ⌈log10(n + 1)⌉, at least once.
   */
  int limit(int members) {
    int decades = 0;
    for (long reach = 1; reach <= members; reach *= 10) {
      decades++;
    }
    return Math.max(1, multiplier * decades);
  }

  /** Returns how often each rumor is sent if this many wait. */
  private int limit(int members, int queued) {
    int limit = limit(members);
    return queued <= MANY_RUMORS
        ? limit
        : Math.min(limit, Math.max(MIN_TRANSMISSIONS, limit * MANY_RUMORS / queued));
  }

  /** Makes the waiting rumors about a member urgent: this node is the first to know them. */
  public void markUrgent(long handle) {
    membership.urgent.add(handle);
    state.urgent.add(handle);
  }

  public boolean hasUrgent() {
    return !membership.urgent.isEmpty() || !state.urgent.isEmpty();
  }

  /** Returns the urgent rumors, records before states. They stay queued as ordinary ones. */
  public List<Update> takeUrgent() {

    List<Update> urgent = new ArrayList<>();
    for (RumorQueue queue : List.of(membership, state)) {
      for (long subject : queue.urgent) {
        Rumor rumor = queue.get(subject);
        if (rumor != null && !rumor.broadcast()) {
          urgent.add(rumor.update());
        }
      }
      queue.urgent.clear();
    }
    return urgent;
  }

  /**
   * Notes that a broadcast has brought this news. Its rumor is sent only twice, for members that
   * the broadcast has missed, and not at all after a second broadcast.
   */
  public void cameByBroadcast(Update update) {
    RumorQueue queue = update instanceof Update.State ? state : membership;
    Rumor rumor = queue.get(update.handle());
    if (rumor != null) {
      queue.remove(rumor);
      if (!rumor.broadcast() && rumor.transmissions() < TRANSMISSIONS_AFTER_BROADCAST) {
        queue.add(rumor.asBroadcast());
      }
    }
  }

  /**
   * Offers rumors until no more fit. Each rumor that is taken has been sent once more.
   *
   * <p>While both kinds wait, membership gets three quarters of the bytes and state gets one. Each
   * also gets the bytes that the other leaves. State that is larger than its quarter saves up bytes
   * over several calls. So it need not wait until there is no more news about members.
   *
   * @param members the size of the cluster
   * @param bytes the room that there is
   * @return how many rumors were taken
   */
  public int fill(int members, int bytes, Offer offer) {
    if (isEmpty()) {
      return 0;
    }
    int limit = limit(members, membership.size()); // much state must not make deaths rarer
    int limitOfState = limit(members, size());
    boolean both = membership.size() > 0 && state.size() > 0;
    stateCredit = both ? Math.min(bytes, stateCredit + bytes / STATE_SHARE) : 0;
    List<Rumor> sent = new ArrayList<>();
    int used = take(membership, bytes - stateCredit, offer, sent);
    int usedByState = take(state, bytes - used, offer, sent);
    stateCredit = Math.max(0, stateCredit - usedByState);
    take(membership, bytes - used - usedByState, offer, sent);
    requeue(sent, limit, limitOfState);
    return sent.size();
  }

  /** Takes the rumors that fit out of the queue. Returns how many bytes they have. */
  private int take(RumorQueue queue, int bytes, Offer offer, List<Rumor> sent) {
    int used = 0;
    int misses = 0;
    Rumor rumor = queue.first(bytes);
    while (rumor != null && misses < MAX_MISSES) {
      if (offer.offer(rumor.update())) {
        misses = 0;
        used += rumor.size();
        sent.add(rumor);
        queue.remove(rumor);
      } else {
        misses++;
      }
      rumor = queue.next(rumor, bytes - used);
    }
    return used;
  }

  private void requeue(List<Rumor> sent, int limit, int limitOfState) {
    for (int i = 0; i < sent.size(); i++) {
      Rumor rumor = sent.get(i).toldOnceMore();
      boolean isState = rumor.update() instanceof Update.State;
      int most = isState ? limitOfState : limit;
      if (rumor.transmissions()
          < (rumor.broadcast() ? Math.min(most, TRANSMISSIONS_AFTER_BROADCAST) : most)) {
        (isState ? state : membership).add(rumor);
      }
    }
  }

  /**
   * Drops the largest of the rumors that were sent most often, and state rather than membership.
   */
  private void dropMostSent() {
    Rumor ofState = state.mostTold();
    Rumor ofMembership = membership.mostTold();
    boolean dropState =
        ofMembership == null
            || (ofState != null && ofState.transmissions() >= ofMembership.transmissions());
    forget(dropState ? ofState : ofMembership, dropState ? state : membership);
    dropped++;
  }

  private void forget(@Nullable Rumor rumor, RumorQueue queue) {
    if (rumor != null) {
      queue.remove(rumor);
    }
  }
}
