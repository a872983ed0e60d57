package io.gossip.swim.view;

import io.gossip.swim.SwimReport;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * Measures how far and how fast changes of this node's own state spread, by samples. It needs no
 * clock but this node's. Two things show whether a member has the last change:
 *
 * <ul>
 *   <li>its answer to a ping says which version of this node's state it has;
 *   <li>any other packet from it has a view hash. If that is the hash of this node's view, the
 *       member has the change. If it is the hash of this node's view right before the change, the
 *       member lacks the change. Any other hash shows nothing.
 * </ul>
 *
 * <p>How long changes take is learned only from packets that the change did not cause. These are
 * pings of other members, answers to pings that carried no news ({@code Sampling}), and all answers
 * after this node has stopped sending the change; until then the ping may have brought it. The
 * samples are counted by the time since the change, in classes that double, and lose weight as they
 * get older.
 */
public final class Convergence {

  /**
   * The number of time classes: up to 1 ms, 2 ms, 4 ms, and so on; the last has all above a minute.
   */
  private static final int CLASSES = 18;

  private static final double HALF_LIFE_NANOS = 600e9;

  /** The samples that are needed to say when half of them show a change, and when 99% do. */
  private static final int ENOUGH_FOR_HALF = 10;

  private static final int ENOUGH_FOR_99 = 100;

  /**
   * The samples that are needed up to the class of the result, or up to {@link #MAX_DOUBLINGS}
   * classes after it.
   */
  private static final int MIN_SAMPLES = 10;

  private static final int MAX_DOUBLINGS = 2;

  /** The class of 32 ms. It may stand for any shorter lag. */
  private static final int LAST_SHORT_CLASS = 5;

  /** The class of 2 s. From there on, a lag needs {@link #MIN_LACKING} samples that show it. */
  private static final int FIRST_LONG_CLASS = 11;

  private static final int MIN_LACKING = 3;

  private static final double WEIGHT_OF_NEWEST = 1.0 / 8; // in a moving average, as in RFC 6298

  private final MembershipList list;
  private final Dissemination rumors;
  private final double[] samples = new double[CLASSES];
  private final double[] holding = new double[CLASSES];
  private double samplesAfterSpread;
  private double lackingAfterSpread;
  private long decayedAt;
  private long hashBefore;
  private long version;
  private long changedAt = Peer.NEVER;
  private boolean isSpread;
  private int rounds;
  private double meanRounds = Double.NaN;
  private double meanHops = Double.NaN;
  private int mostHops;

  public Convergence(MembershipList list, Dissemination rumors) {
    this.list = list;
    this.rumors = rumors;
  }

  /**
   * Notes that this node's own state has changed and that its rumor waits to be sent.
   *
   * @param formerHash the hash of the view right before the change
   */
  public void changed(long now, long formerHash) {
    version = list.self().state.version();
    hashBefore = formerHash;
    changedAt = now;
    isSpread = false;
    rounds = 0;
    for (Peer peer : list.all()) {
      peer.setAnswer(Answer.NONE);
    }
  }

  /** Notes that a round of gossip begins. */
  public void round() {
    if (isBeingSpread()) {
      rounds++;
    }
  }

  /**
   * Notes which version of this node's state a member has, as it says in an answer.
   *
   * @param bare whether the ping carried no news
   */
  public void answered(long now, Peer peer, long held, boolean bare) {
    if (wasThereAtChange(peer)) {
      boolean holds = held >= version;
      peer.setAnswer(holds ? Answer.HOLDS : Answer.LACKS);
      if (bare || !isBeingSpread()) {
        sample(now, holds);
      }
    }
  }

  /**
   * Evaluates a packet from a member that is not an answer.
   *
   * @param hash the view hash in the packet
   * @param asks whether the packet is a ping
   */
  public void heard(long now, Peer peer, long hash, boolean asks) {
    if (wasThereAtChange(peer) && (hash == list.viewHash() || hash == hashBefore)) {
      boolean holds = hash == list.viewHash();
      peer.setAnswer(holds ? Answer.HOLDS : Answer.LACKS);
      if (asks) {
        sample(now, holds);
      }
    }
  }

  /** A member that came later lacks the change at first, however fast changes spread. */
  private boolean wasThereAtChange(Peer peer) {
    return changedAt != Peer.NEVER && peer.since <= changedAt;
  }

  private void sample(long now, boolean holds) {
    decay(now);
    int time = timeClass(now - changedAt);
    samples[time]++;
    holding[time] += holds ? 1 : 0;
    if (!isBeingSpread()) {
      samplesAfterSpread++;
      lackingAfterSpread += holds ? 0 : 1;
    }
  }

  /**
   * Reduces the weight of the samples: to a half after ten minutes, a quarter after twenty, and so
   * on.
   */
  private void decay(long now) {
    double rest = Math.pow(0.5, (now - decayedAt) / HALF_LIFE_NANOS);
    decayedAt = now;
    for (int time = 0; time < CLASSES; time++) {
      samples[time] *= rest;
      holding[time] *= rest;
    }
    samplesAfterSpread *= rest;
    lackingAfterSpread *= rest;
  }

  /** Notes through how many members an update of another member has come. */
  public void came(int hops) {
    meanHops = average(meanHops, hops);
    mostHops = Math.max(mostHops, hops);
  }

  /**
   * Returns the report.
   *
   * @param heard the members that this node has heard lately
   * @param agreeing how many of them had the same view
   */
  public SwimReport.Convergence report(long now, int heard, int agreeing) {
    isBeingSpread(); // if the change is no longer sent, its rounds are counted now
    decay(now);
    int sampled = 0;
    int holds = 0;
    for (Peer peer : list.all()) {
      if (peer.isActive() && wasThereAtChange(peer)) {
        sampled += peer.answer() == Answer.NONE ? 0 : 1;
        holds += peer.answer() == Answer.HOLDS ? 1 : 0;
      }
    }
    return new SwimReport.Convergence(
        heard,
        agreeing,
        version,
        changedAt == Peer.NEVER ? null : Duration.ofNanos(now - changedAt),
        sampled,
        holds,
        lag(0.5, ENOUGH_FOR_HALF),
        lag(0.99, ENOUGH_FOR_99),
        samplesAfterSpread == 0 ? Double.NaN : lackingAfterSpread / samplesAfterSpread,
        meanRounds,
        meanHops,
        mostHops);
  }

  /** Whether a member has the last change, as far as this node knows. */
  enum Answer {
    /** Nothing is known since the last change. */
    NONE,
    /** The member has the last change. */
    HOLDS,
    /** The member lacks the last change. */
    LACKS
  }

  /**
   * Returns whether the last change is still being sent. If not any more, counts the rounds it
   * took.
   */
  private boolean isBeingSpread() {
    if (isSpread || changedAt == Peer.NEVER) {
      return false;
    }
    if (rumors.hasStateRumor(list.self().handle)) {
      return true;
    }
    isSpread = true;
    meanRounds = average(meanRounds, rounds);
    return false;
  }

  /**
   * Returns the time after which at least this share of the samples shows the change, as the end of
   * a class. A member that has a change keeps it, so the share should only rise. Where it falls,
   * that is chance, and neighbouring classes are looked at together (isotonic regression).
   */
  private @Nullable Duration lag(double share, int enough) {
    if (sum(samples, 0, CLASSES) < enough) {
      return null;
    }
    int first = CLASSES;
    for (int from = 0; from < CLASSES; from++) {
      first = Math.min(first, firstClassWithShare(share, from));
    }
    while (first < CLASSES && samples[first] == 0) {
      first++;
    }
    int supported = first;
    while (supported < CLASSES && sum(samples, 0, supported + 1) < MIN_SAMPLES) {
      supported++; // too few samples up to this class show nothing
    }
    return supported == CLASSES
            || supported > Math.max(first + MAX_DOUBLINGS, LAST_SHORT_CLASS)
            || !isSeen(supported)
        ? null
        : Duration.ofMillis(1L << supported);
  }

  /**
   * Returns whether a long lag was seen in members that lacked a change. After a single change,
   * samples are rare at first, and the first class that has enough says nothing about the lag.
   */
  private boolean isSeen(int lagClass) {
    int from = Math.max(0, lagClass - MAX_DOUBLINGS);
    return lagClass < FIRST_LONG_CLASS
        || sum(samples, from, CLASSES) - sum(holding, from, CLASSES) >= MIN_LACKING;
  }

  /**
   * Returns the first class for which all runs from {@code from} to it or to a later class have the
   * share.
   */
  private int firstClassWithShare(double share, int from) {
    double all = 0;
    double holds = 0;
    int reached = from;
    for (int time = from; time < CLASSES; time++) {
      all += samples[time];
      holds += holding[time];
      if (holds < share * all) {
        reached = time + 1;
      }
    }
    return reached;
  }

  private static int timeClass(long nanos) {
    long millis = (nanos + 999_999) / 1_000_000;
    int time = millis <= 1 ? 0 : Long.SIZE - Long.numberOfLeadingZeros(millis - 1);
    return Math.min(CLASSES - 1, time);
  }

  private static double sum(double[] counts, int from, int to) {
    double sum = 0;
    for (int i = from; i < to; i++) {
      sum += counts[i];
    }
    return sum;
  }

  private static double average(double mean, double newest) {
    return Double.isNaN(mean) ? newest : mean + WEIGHT_OF_NEWEST * (newest - mean);
  }
}
