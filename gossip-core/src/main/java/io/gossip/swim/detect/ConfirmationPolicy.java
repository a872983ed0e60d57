package io.gossip.swim.detect;

import io.gossip.membership.MemberStatus;
import io.gossip.swim.kernel.Kernel;
import io.gossip.swim.view.Peer;
import io.gossip.swim.view.Suspicion;
import io.gossip.wire.Update.Charge;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Decides which accusations count. Where members sign, an accusation counts if a member has signed
 * it, and if not too many accusations of that member have proved wrong lately. Elsewhere any node
 * could accuse in the name of any other, and all accusations count.
 */
public final class ConfirmationPolicy {

  /**
   * A crash is believed if accusers on this many machines found it, because they hardly lie
   * together.
   */
  static final int CRASH_OBSERVERS_NEEDED = 3;

  /**
   * How long an accuser must have been a member to count for that. A member could otherwise invent
   * others and sign for them.
   */
  public static final long KNOWN_NANOS = 60_000_000_000L;

  /** The wrong accusations that a member may make within a minute, in small clusters. */
  public static final int TOLERATED_WRONG = 8;

  /** In larger clusters the limit is the number of members divided by this. */
  private static final int TOLERATED_SHARE = 8;

  static final long WINDOW_NANOS = 60_000_000_000L;

  /** How long the accusations of a member are ignored after too many wrong ones. */
  public static final long IGNORE_NANOS = 300_000_000_000L;

  private static final int MAX_ACCUSERS = 1_024;

  private static final class AccuserHistory {
    long windowEnds;
    int wrongAccusations;
    long ignoredUntil = Long.MIN_VALUE;
  }

  private final Kernel kernel;

  /** The accusers by handle. The one whose last wrong accusation is oldest comes first. */
  private final Map<Long, AccuserHistory> histories = new LinkedHashMap<>();

  public ConfirmationPolicy(Kernel kernel) {
    this.kernel = kernel;
  }

  /**
   * Returns whether a death needs {@link #CRASH_OBSERVERS_NEEDED} accusers, or evidence that this
   * node found itself.
   */
  boolean requiresSeveralObservers() {
    return kernel.signatures.areRequired();
  }

  /**
   * Returns the accusations against a member that count. If other members pass on an accusation by
   * this node, it is ignored: this node may have heard the member since.
   *
   * @param running the suspicion that is under way; its accusations have been checked
   */
  List<Charge> acceptedCharges(
      long now, long handle, int incarnation, List<Charge> charges, @Nullable Suspicion running) {
    List<Charge> accepted = new ArrayList<>(charges.size());
    for (int i = 0; i < charges.size(); i++) {
      Charge charge = charges.get(i);
      if (running != null && running.holds(charge)) {
        accepted.add(charge);
      } else if (charge.accuser() != kernel.list.self().handle
          && (!kernel.signatures.areChecked() || isAccepted(now, handle, incarnation, charge))) {
        accepted.add(charge);
      }
    }
    return accepted;
  }

  private boolean isAccepted(long now, long handle, int incarnation, Charge charge) {
    Peer accuser = kernel.list.find(charge.accuser());
    if (accuser == null || isIgnored(now, accuser.handle)) {
      return !kernel.signatures.areRequired();
    }
    boolean genuine = kernel.signatures.admits(accuser, handle, incarnation, charge);
    if (!genuine) {
      kernel.signatures.misconduct().forged("an accusation", accuser.member.id());
    }
    return genuine;
  }

  private boolean isIgnored(long now, long accuser) {
    AccuserHistory history = histories.get(accuser);
    return history != null && now < history.ignoredUntil;
  }

  /**
   * Returns whether enough members have found a crash, each on its own machine and known for long
   * enough.
   */
  boolean hasEnoughCrashObservers(long now, List<Charge> charges) {
    Set<InetAddress> machines = new LinkedHashSet<>();
    int onLoopback = 0;
    for (int i = 0; i < charges.size(); i++) {
      Peer accuser = kernel.list.find(charges.get(i).accuser());
      if (charges.get(i).evidence().showsCrash()
          && accuser != null
          && accuser != kernel.list.self()
          && accuser.status() == MemberStatus.ALIVE
          && now - accuser.since >= KNOWN_NANOS) {
        InetAddress machine = accuser.address().getAddress();
        if (machine.isLoopbackAddress()) {
          onLoopback++; // all members are on one machine
        } else {
          machines.add(machine);
        }
      }
    }
    return machines.size() + onLoopback >= CRASH_OBSERVERS_NEEDED;
  }

  /**
   * Notes that a member has refuted these accusations. Each counts as a wrong one of its accuser.
   */
  void refuted(long now, List<Charge> charges) {
    if (!kernel.signatures.areRequired()) {
      return;
    }
    for (int i = 0; i < charges.size(); i++) {
      Peer accuser = kernel.list.find(charges.get(i).accuser());
      if (accuser != null && accuser != kernel.list.self()) {
        countWrongAccusation(now, accuser);
      }
    }
  }

  private void countWrongAccusation(long now, Peer accuser) {
    AccuserHistory history = histories.remove(accuser.handle);
    if (history == null) {
      history = new AccuserHistory();
      if (histories.size() >= MAX_ACCUSERS) {
        Iterator<Long> oldest = histories.keySet().iterator();
        oldest.next();
        oldest.remove();
      }
    }
    histories.put(accuser.handle, history);
    if (now >= history.windowEnds) {
      history.windowEnds = now + WINDOW_NANOS;
      history.wrongAccusations = 0;
    }
    history.wrongAccusations++;
    int tolerated = Math.max(TOLERATED_WRONG, kernel.list.activeCount() / TOLERATED_SHARE);
    if (history.wrongAccusations > tolerated && now >= history.ignoredUntil) {
      history.ignoredUntil = now + IGNORE_NANOS;
      kernel.signatures.misconduct().silenced(accuser, history.wrongAccusations);
    }
  }
}
