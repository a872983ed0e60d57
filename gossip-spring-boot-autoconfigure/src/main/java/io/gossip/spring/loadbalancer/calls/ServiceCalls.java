package io.gossip.spring.loadbalancer.calls;

import io.gossip.membership.Identity;
import io.gossip.membership.NodeId;
import io.gossip.spring.loadbalancer.calls.Call.End;
import io.gossip.spring.loadbalancer.calls.Quarantine.Cause;
import java.time.Duration;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.BinaryOperator;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The calls of this application to one service, and the {@link Standing} of its instances that
 * follows from them. Thread-safe; no other service shares its lock.
 *
 * <p>The instances are compared by the calls themselves, when a result or a wait may have changed
 * something. A choice reads the last comparison without the lock.
 */
public final class ServiceCalls {

  /** How long after its last call a service is in use. */
  private static final long IN_USE_NANOS = Duration.ofMinutes(1).toNanos();

  /** A service hangs after this time without an answer. Its first long polls end sooner. */
  public static final Duration HANG = Duration.ofSeconds(45);

  private static final long HANG_NANOS = HANG.toNanos();
  private static final int LEAST_HANGING = 5;

  /** The longest time between two comparisons, and the time while calls are overdue. */
  private static final long CALM_NANOS = Duration.ofSeconds(1).toNanos();

  private static final long BUSY_NANOS = Duration.ofMillis(30).toNanos();

  /** The pause after a comparison, for each instance and call in it. It bounds their cost. */
  private static final long PAUSE_NANOS = 5_000;

  private final String name;
  private final CallRules rules;
  private final LongSupplier nanoTime;
  private final Consumer<Callee> doubted;
  private final Function<Callee, Connections> connections;
  private final InstanceTable instances;
  private final AnswerTimes times;
  private final RepeatBudget budget;
  private final SharedFailureLog sharedFailures = new SharedFailureLog();
  private final CapacityLimit limit = new CapacityLimit();
  private final Silence silence;
  private final ZoneComparison zones;
  private final Turns turns;
  private final VersionCounts versions = new VersionCounts();
  private final FailedCalls failures;
  private long calledAt;
  private long pauseUntil;
  private volatile long compareAt;
  private long answeredAt;
  private volatile Map<Identity, Standing> standings = Map.of();
  private volatile boolean isChoosing;

  /**
   * Creates the records of a service.
   *
   * @param doubted gets an instance that may be gone; it must not wait
   */
  ServiceCalls(
      String name,
      CallRules rules,
      LongSupplier nanoTime,
      Consumer<Callee> doubted,
      Function<Callee, Connections> connections) {
    this.name = name;
    this.rules = rules;
    this.nanoTime = nanoTime;
    this.doubted = doubted;
    this.connections = connections;
    long now = nanoTime.getAsLong();
    instances = new InstanceTable(rules);
    silence = new Silence(rules, instances.recentTime);
    times = new AnswerTimes(3 * rules.minWait().toNanos());
    zones = new ZoneComparison(rules);
    budget = new RepeatBudget(now);
    failures = new FailedCalls(name, now);
    turns = new Turns(this, Long.hashCode(now / 1000)); // callers begin at different instances
    compareAt = now;
    pauseUntil = now;
    answeredAt = now;
  }

  /** Returns the name of the service, in lower case. */
  public String name() {
    return name;
  }

  /** Returns the turns of the instances. */
  public Turns turns() {
    return turns;
  }

  /** Sets the instances that the service has now, in all zones. They are each other's peers. */
  public synchronized void list(Collection<Identity> all) {
    long now = now();
    instances.list(now, all);
    compare(now);
  }

  /** Notes that the choice of instances follows the {@link #standings}. */
  public void noteChoice() {
    if (!isChoosing) {
      isChoosing = true;
    }
  }

  /** Returns the instances that do not simply get their turn; the same object until they change. */
  public Map<Identity, Standing> standings() {
    if (now() - compareAt >= 0) {
      compareIfDue();
    }
    return standings;
  }

  /** Sets the instances of the zone that the caller prefers. */
  public synchronized void preferZone(Set<Identity> near) {
    zones.setZone(near);
  }

  /** Returns whether that zone has more slow or failed calls than the others. */
  public boolean isZoneWorse() {
    return zones.isWorse();
  }

  /** Records the start of a call that any instance could have taken. */
  public Call begin(Callee callee, Object key) {
    return begin(callee, key, /* isOfSession= */ false, CallLabel.NONE);
  }

  /**
   * Records the start of a call.
   *
   * @param key an object by which {@link #find} finds the call
   * @param isOfSession whether the call asked for this instance
   */
  public synchronized Call begin(Callee callee, Object key, boolean isOfSession, CallLabel label) {
    long now = now();
    InstanceCalls instance = instances.use(now, callee.identity());
    Callee former = instance.callee;
    if (former == null || former.port() != callee.port() || !former.host().equals(callee.host())) {
      instance.connections = connections.apply(callee);
      instance.connections.leadTo(now, callee.identity());
    }
    // A call to an instance that has only just closed may have been chosen before.
    boolean isLastResort =
        isChoosing
            && instance.isClosed()
            && !instance.quarantine.admitsTrial(now)
            && now - instance.quarantine.since >= CALM_NANOS;
    Call call = new Call(instance, callee, key, label, now, isLastResort, isOfSession);
    instances.add(call);
    silence.callBegan(now, instance);
    zones.callBegan(call);
    budget.callBegan();
    boolean wasInUse = now - calledAt < IN_USE_NANOS;
    calledAt = now;
    if (!wasInUse) {
      closed().forEach(doubted); // their ports were not checked meanwhile
    }
    if (now - compareAt >= 0 || call.equals(instance.quarantine.trial)) {
      compare(now);
    } else if (rules.judgesWaiting()) {
      compareBy(now + rules.minWait().toNanos());
    }
    return call;
  }

  /** Returns the call under way with this key; {@code null} if it has ended or is forgotten. */
  public synchronized @Nullable Call find(@Nullable Object key) {
    return instances.findCall(key);
  }

  /**
   * Records the end of a call, unless it has ended or is forgotten.
   *
   * @param error what went wrong, in a few words; empty if nothing did
   */
  public synchronized void end(Call call, End end, String error) {
    call.ended(end);
    if (!instances.remove(call)) {
      return;
    }
    InstanceCalls instance = call.instance;
    long now = now();
    if (rules.feedback() && (end == End.BROKEN || end == End.REFUSED)) {
      doubted.accept(call.callee());
    }
    long took = now - call.since;
    double shareAsSlow = took < InstanceCalls.BRIEF_NANOS ? 1 : times.shareAsSlowAs(took);
    count(now, call, end, error, shareAsSlow < InstanceCalls.LATE_SHARE);
    if (instance.endedByAnotherCause(now, call, end)) {
      silence.callEnded(instance, End.CANCELLED);
      compareBy(pauseUntil);
      return;
    }
    Cause before = instance.quarantine.cause;
    boolean wasOverloaded = instance.isOverloaded(now);
    instance.ended(now, call, end, shareAsSlow, error);
    silence.callEnded(instance, end);
    zones.callEnded(now, call, end);
    if (end == End.FAILED || end == End.BROKEN) {
      limit.callFailed(now, instance);
    }
    if (before == Cause.FAILURES && !instance.quarantine.isOn()) {
      limit.released(now, instance);
    }
    // The first calls load classes and connect, which does not happen again.
    // The times of an overload must not become the usual ones, unless most instances share it.
    if (end == End.ANSWERED
        && call.answersBefore > 0
        && standings.get(instance.identity) != Standing.OVERLOADED) {
      times.add(took);
    }
    if (end != End.ANSWERED && rules.errors() && instance.beginsToFail()) {
      shiftTurns(call);
    }
    if (before != instance.quarantine.cause || wasOverloaded != instance.isOverloaded(now)) {
      compare(now);
    } else if (end != End.ANSWERED || before != null) {
      compareBy(pauseUntil);
    }
  }

  /** Records that another application has the address of the instance, and has refused a call. */
  public synchronized void endMisdirected(Call call) {
    call.wasMisdirected = true;
    end(call, End.REFUSED, "another application has its address");
    call.instance.hasLostAddress = call.instance.isClosed();
  }

  /** Returns whether the instance has answered a call that began clearly after this one. */
  public synchronized boolean wasOvertaken(Call call) {
    return call.instance.hasAnsweredLaterCall(call);
  }

  /** Returns whether errors count against an instance. */
  public boolean countsErrors() {
    return rules.errors();
  }

  /**
   * Records that the body of an answer has broken off, unless it has ended.
   *
   * @param error what went wrong, in a few words
   */
  public synchronized void breakBody(Call call, String error) {
    if (call.hasBodyEnded()) {
      return;
    }
    call.endBody();
    if (call.end() == null) { // a gateway's client may be quicker than its load balancer
      end(call, End.BROKEN, error);
    } else if (call.end() == End.ANSWERED) {
      fail(now(), call, error);
      call.instance.bodyBroke(now(), call, error);
      if (rules.errors() && call.instance.failures.areEven()) {
        shiftTurns(call);
      }
      compareBy(pauseUntil);
    }
  }

  /** Records that a call has found no instance. */
  public synchronized void foundNoInstance(CallLabel label) {
    failures.add(
        now(), FailedCall.of(label, null, "the service has no instance that can be called"));
  }

  /** Returns the calls to each version. */
  public synchronized List<VersionCalls> versions() {
    return versions.describe(now());
  }

  /** Returns the calls of the last minute to all instances outside lanes. */
  public synchronized VersionCalls.Figures lastMinute() {
    return versions.lastMinute(now());
  }

  /** Returns why an instance gets only trial calls, while the service is in use. */
  public synchronized @Nullable String whyPassedOver(Identity identity) {
    InstanceCalls instance = instances.find(identity);
    return instance == null || !isInUse() ? null : instance.whyPassedOver(now());
  }

  /**
   * Returns the last error of an instance that fails and is still called, while the service is in
   * use.
   */
  public synchronized @Nullable String errorOfFailing(Identity identity) {
    InstanceCalls instance = instances.find(identity);
    if (instance == null || !(isInUse() || !instance.underWay.isEmpty())) {
      return null;
    }
    Standing standing = standings.get(identity);
    boolean fails =
        standing == Standing.FAILING
            || standing == Standing.ON_TRIAL
            || (instance.whyPassedOver(now()) != null && instance.failures.inARow > 0);
    return fails ? instance.presentError(now()) : null;
  }

  /** Returns how many calls wait, if the whole service has stopped answering; otherwise 0. */
  public synchronized int hangingCalls() {
    long now = now();
    if (now - answeredAt < HANG_NANOS || !standings().containsValue(Standing.FAILING)) {
      return 0;
    }
    List<Call> waiting =
        instances.all().stream()
            .flatMap(each -> each.underWay.stream())
            .filter(each -> each.label.lane() == null && !each.waitsForCaller())
            .toList();
    return waiting.size() >= LEAST_HANGING
            && waiting.stream().anyMatch(each -> now - each.since >= HANG_NANOS)
        ? waiting.size()
        : 0;
  }

  /** Returns the last failed calls, the newest first. */
  public synchronized List<FailedCall> lastFailures() {
    return failures.last();
  }

  /** Returns the last failed call while none succeeds; otherwise {@code null}. */
  public synchronized @Nullable FailedCall outage() {
    return failures.outage(now());
  }

  /** Returns whether the service was called within the last minute. */
  public synchronized boolean isInUse() {
    return instances.hasHadCalls() && now() - calledAt < IN_USE_NANOS;
  }

  /**
   * Returns whether the budget allows the retry of a failed call, and counts it.
   *
   * @param needsOther whether there must be another instance that accepts connections
   */
  public synchronized boolean retries(Call call, boolean needsOther) {
    InstanceCalls called = call.instance;
    return !call.wasLastResort
        && (!needsOther
            || called.isOfOwnList()
            || instances.all().stream()
                .anyMatch(each -> each.isListed && !each.equals(called) && !each.isClosed()))
        && budget.spend(now());
  }

  /** Returns the instances that accept no connections, while the service is in use. */
  public synchronized List<Callee> closed() {
    long now = now();
    return instances.all().stream()
        .filter(each -> each.isClosed() && !each.hasLostAddress)
        .filter(each -> each.isPeer(now) && now - calledAt < IN_USE_NANOS)
        .map(each -> each.callee)
        .filter(Objects::nonNull)
        .toList();
  }

  /** Records that an instance has accepted a connection, and returns whether it was closed. */
  public synchronized boolean portIsOpen(Identity identity) {
    InstanceCalls instance = instances.find(identity);
    if (instance == null || !instance.isClosed()) {
      return false;
    }
    instance.reopen(now());
    compare(now());
    return true;
  }

  /**
   * Records that an instance has accepted no connection, apart from any call.
   *
   * @param wasRefused whether its host has answered, so that no trial call is needed
   */
  public synchronized void portIsClosed(Identity identity, boolean wasRefused) {
    InstanceCalls instance = instances.find(identity);
    if (instance != null && instance.isClosed()) {
      instance.quarantine.confirm(now(), wasRefused);
    } else if (instance != null) {
      instance.close(now(), "no connection");
      compare(now());
    }
  }

  long now() {
    return nanoTime.getAsLong();
  }

  Map<Identity, Standing> lastStandings() {
    return standings;
  }

  /** Returns whether an instance lets its turn pass because it has just fallen silent. */
  <T> boolean passesTurn(T instance, Function<T, Identity> identity) {
    if (!silence.concerns(instance, identity)) {
      return false;
    }
    synchronized (this) {
      return silence.passesTurn(now());
    }
  }

  synchronized boolean takesTurn(Identity identity) {
    InstanceCalls instance = instances.find(identity);
    Standing standing = standings.get(identity);
    return instance == null || standing == null || instance.takesTurn(now(), standing);
  }

  /** Returns the record of an instance. The caller holds the lock. */
  InstanceCalls instance(long now, Identity identity) {
    return instances.use(now, identity);
  }

  synchronized long repeated() {
    return budget.spent;
  }

  /** Adds the instances that were called lately to a list: of each, the last process. */
  synchronized void describeCalled(List<CalledInstance> all) {
    long now = now();
    compare(now);
    Map<NodeId, InstanceCalls> latest = new HashMap<>();
    for (InstanceCalls each : instances.all()) {
      latest.merge(
          each.identity.id(),
          each,
          BinaryOperator.maxBy(Comparator.comparingLong(one -> one.identity.generation())));
    }
    for (InstanceCalls each : latest.values()) {
      if (each.callee != null && now - each.usedAt <= InstanceTable.LONGEST_UNUSED.toNanos()) {
        all.add(each.describe(each.callee.service()));
      }
    }
  }

  /** Adds the instances in quarantine to a map, while the service is in use. */
  synchronized void describeQuarantined(Map<Identity, QuarantinedInstance> all) {
    long now = now();
    standings()
        .forEach((identity, standing) -> {
          InstanceCalls each = instances.find(identity);
          if (each != null && each.quarantine.isOn() && now - calledAt < IN_USE_NANOS) {
            all.put(identity, each.quarantine.describe(now, standing, times));
          }
        });
  }

  /** A call that is given up has failed only if it has waited unusually long for its instance. */
  private void count(long now, Call call, End end, String error, boolean isLate) {
    long took = now - call.since;
    versions.count(now, call.label, end.hasAnswer() ? took : -1);
    switch (end) {
      case ANSWERED, REJECTED -> {
        if (call.label.lane() == null) {
          failures.callSucceeded();
          answeredAt = now;
        }
      }
      case FAILED, BROKEN, REFUSED -> fail(now, call, error);
      case CANCELLED -> {
        if (isLate && !call.waitsForCaller()) {
          fail(now, call, InstanceCalls.GIVEN_UP + " after " + took / 1_000_000 + " ms");
        }
      }
    }
  }

  private void fail(long now, Call call, String cause) {
    FailedCall failure = FailedCall.of(call.label, call.callee(), cause);
    call.failure = failure;
    failures.add(now, failure);
    versions.countFailure(now, call.label);
  }

  /** The calls of a session take no turns, and a trial must not be held up. */
  private void shiftTurns(Call failed) {
    if (!failed.isOfSession && !failed.instance.quarantine.isOn()) {
      turns.skip(failed, instances.all().size());
    }
  }

  private void compareBy(long time) {
    if (time - compareAt < 0) {
      compareAt = time;
    }
  }

  private synchronized void compareIfDue() {
    long now = now();
    if (now - compareAt >= 0) {
      compare(now);
    }
  }

  private void compare(long now) {
    instances.expire(now, times);
    PeerComparison comparison = new PeerComparison(now, rules, times, limit, instances.all());
    comparison.fallenSilent().forEach(doubted);
    String error = comparison.sharedError();
    if (error != null) {
      sharedFailures.mostFail(now, name, error);
    }
    Map<Identity, Standing> next = comparison.standings();
    if (!next.equals(standings)) {
      standings = Map.copyOf(next);
    }
    pauseUntil = now + PAUSE_NANOS * instances.size();
    compareAt = now + untilNextComparison(now);
  }

  private long untilNextComparison(long now) {
    long next = CALM_NANOS;
    for (InstanceCalls each : instances.all()) {
      if (each.quarantine.isOn() && each.quarantine.until - now > 0) {
        next = Math.min(next, each.quarantine.until - now);
      }
      if (rules.judgesWaiting() && !each.underWay.isEmpty()) {
        long left = rules.minWait().toNanos() - each.longestWait(now);
        next = Math.min(next, left > 0 ? left : Math.max(BUSY_NANOS, pauseUntil - now));
      }
    }
    return next;
  }
}
