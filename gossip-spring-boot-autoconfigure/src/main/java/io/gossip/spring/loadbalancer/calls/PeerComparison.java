package io.gossip.spring.loadbalancer.calls;

import io.gossip.membership.Identity;
import io.gossip.spring.loadbalancer.calls.Quarantine.Cause;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * One comparison of the instances of a service, which puts those into quarantine that are much
 * worse than their peers.
 *
 * <p>When a database stalls, one instance is the first to have enough {@link Evidence} against it.
 * So no instance goes into quarantine while most instances are <i>doubtful</i>, which takes few
 * failures. If most <i>look bad</i>, which takes more, those in quarantine are called again as
 * well.
 */
final class PeerComparison {

  /** The evidence of errors that leads to a quarantine. */
  private static final double ENOUGH = 8;

  /** Cancellations need more, because a user who leaves a page ends several calls at once. */
  private static final double ENOUGH_CANCELLATIONS = 2 * ENOUGH;

  /**
   * The shares that are assumed of peers without calls. Rejections may be common, and cancellations
   * are taken to be as common.
   */
  private static final double ASSUMED_FAILURES = 0.025;

  private static final double ASSUMED_REJECTIONS = 0.3;

  private static final int DOUBTFUL_IN_A_ROW = 3;
  private static final int BAD_IN_A_ROW = 5;
  private static final int LEAST_REJECTIONS = 10;

  private static final FailureShare NOTHING = new FailureShare();

  private final long now;
  private final CallRules rules;
  private final AnswerTimes times;
  private final CapacityLimit limit;
  private final List<InstanceCalls> closed = new ArrayList<>();
  private final List<InstanceCalls> instances = new ArrayList<>();
  private final List<Callee> fallenSilent = new ArrayList<>();
  private boolean mostLookBad;

  /** Compares those of the instances that are peers, in all zones, and accept connections. */
  PeerComparison(
      long now,
      CallRules rules,
      AnswerTimes times,
      CapacityLimit limit,
      Collection<InstanceCalls> all) {
    this.now = now;
    this.rules = rules;
    this.times = times;
    this.limit = limit;
    for (InstanceCalls each : all) {
      if (each.isPeer(now) && (each.isClosed() || !each.isInLane)) {
        (each.isClosed() ? closed : instances).add(each);
      }
    }
    if (rules.feedback()) {
      weighWaitingCalls();
      reviewQuarantines();
      limit.review(now, instances);
      compareWithCalledPeers(each -> each.rejections);
      compareCancellations();
      judge(compareShares());
    }
    SlowStart.compare(now, rules.slowStart(), instances);
  }

  /** Returns the instances that this comparison has put into quarantine because calls wait. */
  List<Callee> fallenSilent() {
    return fallenSilent;
  }

  /** Returns an error if most of several instances fail; otherwise {@code null}. */
  @Nullable String sharedError() {
    List<InstanceCalls> failing =
        mostLookBad ? instances.stream().filter(this::isFailing).toList() : List.of();
    return failing.size() > 1 && isMost(failing.size()) ? failing.get(0).error : null;
  }

  Map<Identity, Standing> standings() {
    boolean mostAreOverloaded =
        isMost((int) instances.stream().filter(each -> each.isOverloaded(now)).count());
    Map<Identity, Standing> standings = new HashMap<>();
    for (InstanceCalls each : closed) {
      standings.put(
          each.identity, each.quarantine.admitsTrial(now) ? Standing.ON_TRIAL : Standing.CLOSED);
    }
    for (InstanceCalls each : instances) {
      if (each.quarantine.isOn() && !mostLookBad) {
        standings.put(
            each.identity,
            each.quarantine.admitsTrial(now) ? Standing.ON_TRIAL : Standing.QUARANTINED);
      } else if (each.quarantine.isOn() || isFailing(each) || isSilent(each)) {
        standings.put(each.identity, Standing.FAILING);
      } else if (each.isOverloaded(now) && !mostAreOverloaded) {
        standings.put(each.identity, Standing.OVERLOADED);
      } else if (each.slowStart.isNew()) {
        standings.put(each.identity, Standing.NEW);
      }
    }
    return standings;
  }

  /** Returns whether the last calls to an instance have all failed, or most of their bodies. */
  private boolean isFailing(InstanceCalls instance) {
    return rules.errors()
        && ((instance.failures.inARow >= BAD_IN_A_ROW && hasFailedLately(instance))
            || instance.failures.mostBodiesBreak(now));
  }

  /** Returns whether its waiting calls would put it into quarantine if most peers did better. */
  private boolean isSilent(InstanceCalls instance) {
    return rules.judgesWaiting() && recentPhi(instance) >= rules.phiThreshold();
  }

  private void weighWaitingCalls() {
    FailureShare timeOuts = new FailureShare();
    for (InstanceCalls each : instances) {
      timeOuts.add(each.quarantine.isOn() ? NOTHING : each.timeOuts);
    }
    for (InstanceCalls each : instances) {
      each.peersTimeOuts = timeOuts.without(each.quarantine.isOn() ? NOTHING : each.timeOuts, 0);
      each.phi = rules.judgesWaiting() ? each.timeOutPhi + phiOfWaitingCalls(each) : 0;
    }
  }

  /** Each call that waits adds to the evidence, and each answer since it began takes some away. */
  private double phiOfWaitingCalls(InstanceCalls instance) {
    double phi = 0;
    long firstSince = 0;
    long lastSince = 0;
    long answers = 0;
    int timeClass = -1;
    double phiOfClass = 0;
    for (Call call : instance.underWay) {
      long waited = now - call.since;
      if (waited < rules.minWait().toNanos()) {
        break;
      }
      if (call.since - instance.judgedSince >= 0 && !call.waitsForCaller()) {
        phi = Math.max(0, phi - (double) (call.answersBefore - answers) * Evidence.OF_ANSWER);
        firstSince = phi == 0 ? call.since : firstSince;
        if (times.classOf(waited) != timeClass) { // thousands of long polls may wait
          timeClass = times.classOf(waited);
          phiOfClass = instance.phiOfWait(times.shareAsSlowAs(waited));
        }
        phi += phiOfClass;
        lastSince = call.since;
        answers = call.answersBefore;
      }
    }
    if (lastSince - firstSince < InstanceCalls.BRIEF_NANOS) {
      phi = Math.min(phi, rules.phiOfOneCall()); // calls that begin together count as one
    }
    return Math.max(0, phi - (double) (instance.answers - answers) * Evidence.OF_ANSWER);
  }

  /** Old verdicts must not make most instances look bad when one that gets calls begins to fail. */
  private void reviewQuarantines() {
    long doubtful = instances.stream().filter(each -> isDoubtful(each) || isAccused(each)).count();
    if (isMost((int) doubtful) && instances.stream().anyMatch(this::isAccused)) {
      for (InstanceCalls each : instances) {
        each.quarantine.shorten(now);
        each.releaseIfUntried(now, instances.size());
      }
    }
  }

  private boolean isAccused(InstanceCalls instance) {
    return !instance.quarantine.isOn() && (isFailing(instance) || causeAgainst(instance) != null);
  }

  /** Tells each instance the share of one kind at those peers that are not in quarantine. */
  private void compareWithCalledPeers(Function<InstanceCalls, Failures> kind) {
    FailureShare all = new FailureShare();
    for (InstanceCalls each : instances) {
      all.add(each.quarantine.isOn() ? NOTHING : shareOf(each, kind.apply(each)));
    }
    for (InstanceCalls each : instances) {
      Failures own = kind.apply(each);
      own.peersShare =
          all.without(each.quarantine.isOn() ? NOTHING : shareOf(each, own), ASSUMED_REJECTIONS);
    }
  }

  /** Where most calls are cancelled, the tiny evidence of each would add up in the end. */
  private void compareCancellations() {
    compareWithCalledPeers(each -> each.cancellations);
    for (InstanceCalls each : instances) {
      if (each.cancellations.peersShare > 0.5) {
        each.cancellations.pardon();
      }
    }
  }

  /** Tells each instance what its peers fail, and returns how many are doubtful. */
  private int compareShares() {
    FailureShare failures = new FailureShare();
    int doubtful = 0;
    int bad = 0;
    for (InstanceCalls each : instances) {
      doubtful += isDoubtful(each) ? 1 : 0;
      bad += looksBad(each) ? 1 : 0;
    }
    mostLookBad = isMost(bad);
    // A few bad instances must not make their failures look usual.
    boolean takesAll = isMost(doubtful);
    for (InstanceCalls each : instances) {
      failures.add(takesAll || !isDoubtful(each) ? shareOf(each, each.failures) : NOTHING);
    }
    for (InstanceCalls each : instances) {
      FailureShare own = takesAll || !isDoubtful(each) ? shareOf(each, each.failures) : NOTHING;
      each.failures.peersShare = failures.without(own, ASSUMED_FAILURES);
      if (each.failures.areCommon()) {
        each.rareFailures.pardon();
      }
    }
    return doubtful;
  }

  /** The last answers of an instance that no call selects must not dilute the present errors. */
  private FailureShare shareOf(InstanceCalls instance, Failures kind) {
    return instance.isInTurn(instances.size()) ? kind.share : kind.share.withoutRecent();
  }

  private void judge(int doubtful) {
    int others = doubtful;
    for (InstanceCalls each : instances) {
      if (limit.excuses(now, each) && each.failures.inARow == 0) {
        each.failures.pardon(); // or they would count when the excuse ends
        each.rareFailures.pardon();
      }
      Cause cause = each.quarantine.isOn() ? null : causeAgainst(each);
      int added = cause == null || isDoubtful(each) ? 0 : 1;
      if (cause == Cause.FAILURES || (!each.quarantine.isOn() && isFailing(each))) {
        limit.peerFails(instances);
      }
      if (mostLookBad) {
        each.failures.pardon();
        each.rareFailures.pardon();
        each.rejections.pardon();
        each.cancellations.pardon();
        each.timeOutPhi = Math.min(each.timeOutPhi, rules.phiOfOneCall());
      } else if (cause != null && !isMost(others + added)) {
        others += added;
        begin(each, cause);
      } else if (cause != null) {
        each.cancellations.pardon(); // or it would take the place of the next peer that recovers
      }
    }
  }

  private @Nullable Cause causeAgainst(InstanceCalls instance) {
    if (hasCancellations(instance)) {
      return Cause.FAILURES;
    }
    if (rules.errors() && hasFailedLately(instance)) {
      boolean failsMore =
          instance.failures.evidence() >= ENOUGH || instance.rareFailures.areTooMany();
      if ((failsMore && !limit.excuses(now, instance)) || hasTimeOuts(instance)) {
        return Cause.FAILURES;
      }
      if (instance.rejections.inARow >= LEAST_REJECTIONS
          && instance.rejections.evidenceInARow() >= ENOUGH) {
        return Cause.REJECTIONS;
      }
    }
    return instance.phi >= rules.phiThreshold() && instance.phi > instance.timeOutPhi
        ? Cause.WAITING
        : null;
  }

  private void begin(InstanceCalls instance, Cause cause) {
    String error = hasCancellations(instance) ? InstanceCalls.GIVEN_UP : instance.error;
    if (cause == Cause.WAITING) {
      error = "no answer within " + instance.longestWait(now) / 1_000_000 + " ms";
      fallenSilent.add(Objects.requireNonNull(instance.callee));
    }
    instance.quarantine.begin(now, cause, error);
    if (cause == Cause.FAILURES && hasTimeOuts(instance)) {
      instance.quarantine.lengthen(now, error); // each trial may cost a whole timeout
    }
  }

  private boolean hasCancellations(InstanceCalls instance) {
    return rules.errors() && instance.cancellations.evidence() >= ENOUGH_CANCELLATIONS;
  }

  private boolean hasTimeOuts(InstanceCalls instance) {
    return instance.timeOutPhi >= rules.phiThreshold();
  }

  private boolean isDoubtful(InstanceCalls instance) {
    return instance.quarantine.isOn()
        || (instance.failures.inARow >= DOUBTFUL_IN_A_ROW && hasFailedLately(instance))
        || recentPhi(instance) >= rules.phiOfOneCall() / 2
        || instance.failures.someBodiesBreak(now);
  }

  private boolean looksBad(InstanceCalls instance) {
    return instance.quarantine.isOn()
        || isFailing(instance)
        || recentPhi(instance) >= rules.phiThreshold();
  }

  private double recentPhi(InstanceCalls instance) {
    return hasFailedLately(instance) ? instance.phi : instance.phi - instance.timeOutPhi;
  }

  private boolean hasFailedLately(InstanceCalls instance) {
    return instance.hasFailedLately(now, instances.size());
  }

  private boolean isMost(int count) {
    return 2 * count > instances.size();
  }
}
