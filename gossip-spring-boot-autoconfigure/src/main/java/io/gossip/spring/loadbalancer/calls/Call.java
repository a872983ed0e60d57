package io.gossip.spring.loadbalancer.calls;

import java.util.concurrent.ThreadLocalRandom;
import org.jspecify.annotations.Nullable;

/** One attempt to get an answer from an instance. Each retry is a call of its own. */
public final class Call {

  /** How a call ended. */
  public enum End {
    /** The instance served it. */
    ANSWERED,
    /** The instance answered that the request is wrong: a status 4xx other than 429. */
    REJECTED,
    /** The instance answered that it cannot serve it. */
    FAILED,
    /** It ended with an exception, and the instance may have received it. */
    BROKEN,
    /** It got no connection to the instance, or another application has refused it. */
    REFUSED,
    /** The caller stopped waiting. */
    CANCELLED;

    private static final int TOO_MANY_REQUESTS = 429;

    /** Returns the meaning of an HTTP status. */
    public static End ofStatus(int status) {
      if (status / 100 == 5 || status == TOO_MANY_REQUESTS) {
        return FAILED;
      }
      return status / 100 == 4 ? REJECTED : ANSWERED;
    }

    boolean hasAnswer() {
      return this == ANSWERED || this == REJECTED || this == FAILED;
    }
  }

  /** What may have become of the request of a call that has no answer. */
  public enum Fate {
    /** Nothing is known beyond its end. */
    UNKNOWN,
    /** An I/O error other than a timeout has ended it. */
    DROPPED,
    /** It was refused, but perhaps only at the client's own second try. */
    PERHAPS_DROPPED,
    /** It was refused by an instance that stops in good order, perhaps only after a redirect. */
    PERHAPS_REDIRECTED
  }

  final InstanceCalls instance;
  final CallLabel label;
  final Object key;
  final long since;

  /** The number of answers that the instance had given when the call began. */
  final long answersBefore;

  /** How many other calls to the instance were under way when it began. */
  final int company;

  /** Whether the instance was known to refuse connections, and was called for lack of others. */
  final boolean wasLastResort;

  /** Whether it asked for this instance, so that no peer could have taken it. */
  final boolean isOfSession;

  private final Callee callee;
  private final int hash = ThreadLocalRandom.current().nextInt();

  /** Written under the lock of the service. */
  private volatile @Nullable End end;

  /** Whether it has ended as the trial of an instance in quarantine. Guarded by that lock. */
  boolean wasTrial;

  /** Whether it is in the sample of a {@link ZoneComparison}. Guarded by that lock. */
  boolean samplesOtherZones;

  /** Written under the lock of the service. */
  volatile boolean wasMisdirected;

  /** Written under the lock of the service. */
  volatile boolean mayHaveHadOldConnection;

  /** Written under the lock of the service. */
  volatile @Nullable FailedCall failure;

  private volatile Fate fate = Fate.UNKNOWN;
  private volatile boolean hasBodyEnded;
  private volatile boolean waitsForCaller;

  Call(
      InstanceCalls instance,
      Callee callee,
      Object key,
      CallLabel label,
      long since,
      boolean wasLastResort,
      boolean isOfSession) {
    this.instance = instance;
    this.callee = callee;
    this.key = key;
    this.label = label;
    this.since = since;
    this.answersBefore = instance.answers;
    this.company = instance.underWay.size();
    this.wasLastResort = wasLastResort;
    this.isOfSession = isOfSession;
  }

  /** Returns the instance that is called. */
  public Callee callee() {
    return callee;
  }

  /** Returns how the call ended; {@code null} while it is under way. */
  public @Nullable End end() {
    return end;
  }

  /** Returns whether another application at the address of the instance has refused it. */
  public boolean wasMisdirected() {
    return wasMisdirected;
  }

  /** Returns whether it may have broken because its connection led to a former process. */
  public boolean mayHaveHadOldConnection() {
    return mayHaveHadOldConnection;
  }

  /** Returns its description if it has failed; otherwise {@code null}. */
  public @Nullable FailedCall failure() {
    return failure;
  }

  /** Returns what may have become of its request. */
  public Fate fate() {
    return fate;
  }

  /** Notes what may have become of its request. */
  public void setFate(Fate known) {
    fate = known;
  }

  /** Notes whether the call waits for the body of its own request, and not for the instance. */
  public void setWaitsForCaller(boolean waits) {
    waitsForCaller = waits;
  }

  boolean waitsForCaller() {
    return waitsForCaller;
  }

  /** Notes that the caller waits for more of the body, so that the instance is still busy. */
  public void beginReading() {
    instance.openBodies.add(this);
  }

  /** Notes that it no longer waits. */
  public void endReading() {
    instance.openBodies.remove(this);
  }

  /** Notes that the body of the answer has ended or is closed, so that it can no longer break. */
  public void endBody() {
    hasBodyEnded = true;
  }

  /** Returns whether the body has ended, is closed, or has broken. */
  public boolean hasBodyEnded() {
    return hasBodyEnded;
  }

  /** Returns a random number: the first identity hash of an object is a slow call into the JVM. */
  @Override
  public int hashCode() {
    return hash;
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return this == other;
  }

  void ended(End how) {
    if (end == null) {
      end = how;
    }
  }
}
