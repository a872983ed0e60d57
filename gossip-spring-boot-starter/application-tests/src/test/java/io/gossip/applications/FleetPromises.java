package io.gossip.applications;

import io.gossip.applications.FleetFaults.Kind;
import io.gossip.applications.FleetPlan.Work;
import io.gossip.applications.Ledger.Fault;
import io.gossip.applications.Ledger.Life;
import io.gossip.applications.Ledger.Request;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The product's promises, as invariants of a ledger. Each returns what breaks it. */
record FleetPromises(Ledger ledger) {

  /**
   * The time in which an instance got no calls.
   *
   * @param millis counted from the fault before its start, at which a client gets stuck
   * @param hasEnded whether it was called in the end
   */
  record Delay(Life life, long millis, boolean hasEnded) {

    static Delay endless(Life life) {
      return new Delay(life, Ledger.NEVER, false);
    }
  }

  private static final Duration LONGEST_SILENCE = Duration.ofSeconds(20);

  /** News reaches each member of a small fleet within this time. */
  private static final long NEWS_MILLIS = 2_000;

  /** Members find each other again within this time after a stall of their database. */
  private static final long REUNION_MILLIS = 30_000;

  private static final long QUICK_MILLIS = 1_000;

  /** The drain waits 10 s for the calls in a pool. One may have begun just after the stop. */
  private static final long DRAIN_MILLIS = 9_000;

  private static final long UNCHECKED_MILLIS = 2_000;

  /** More calls than a trial, or than get through by chance. */
  private static final int SOME_CALLS = 3;

  /** The calls to a killed process have failed by then, and its connections are closed. */
  private static final long AFTER_KILL_MILLIS = 5_000;

  /** The works whose call is one request to one instance. */
  private static final Set<Work> WHOLE =
      EnumSet.of(Work.QUICK, Work.BURST, Work.LONG, Work.STREAM, Work.LARGE);

  /** The works that keep a connection for longer than the drain waits for one call. */
  private static final Set<Work> LASTING =
      EnumSet.of(Work.LONG, Work.REDIRECT, Work.STREAM, Work.LARGE);

  /** Once. A client's own repeat goes to the same address, and the starter's to another one. */
  List<Request> bookedTwice() {
    return read(() ->
        ledger.requests().stream()
            .filter(each -> each.bookers.stream().map(life -> life.host).distinct().count() > 1));
  }

  /** In good order, nothing fails. Nor does a quick GET when an instance is killed. */
  List<Request> failedInGoodOrder(int poolSize) {
    return read(() ->
        failed()
            .filter(
                each -> EnumSet.of(Work.QUICK, Work.BURST, Work.JOB, Work.LANE).contains(each.work))
            .filter(each -> !hasOutwaitedTheDrain(each, poolSize))
            .filter(each -> ledger.faults.stream().noneMatch(fault -> mayFail(fault, each)))
            .filter(each -> !mayHaveTakenClosedConnection(each))
            .filter(each -> instances().anyMatch(life -> wasReadyFor(life, each))));
  }

  /**
   * Nothing is broken off in vain: returns the calls that met a fault and failed, although their
   * instance had answered or was still answering. Only a control shows whether they complete
   * without the starter.
   *
   * @param readTimeout that of the caller, if it has any
   */
  List<Request> brokenOff(@Nullable Duration readTimeout) {
    long longest = readTimeout == null ? Ledger.NEVER : readTimeout.toMillis();
    return read(() ->
        failed()
            .filter(each -> WHOLE.contains(each.work) && each.receivers.size() == 1)
            .filter(each -> each.endedAt - each.beganAt < longest)
            .filter(each -> !String.valueOf(each.failure).contains("Timeout"))
            .filter(each -> !hasLostRaceInJetty(each))
            .filter(each -> !wasEndedByKeepalive(each))
            .filter(each -> wasAnswering(each.receivers.get(0), each))
            .filter(each -> faultsMetBy(each).findAny().isPresent())
            .filter(each -> silence(each).compareTo(LONGEST_SILENCE) <= 0));
  }

  /** Returns the calls that an instance has received, and that failed without meeting any fault. */
  List<Request> failedByThemselves() {
    return read(() ->
        failed()
            .filter(each -> each.receivers.size() == 1)
            .filter(each -> faultsMetBy(each).findAny().isEmpty()));
  }

  /** The application's own things stay whole. */
  List<String> damages() {
    return read(() -> ledger.damages.stream().distinct());
  }

  /** The application is whole while it drains. */
  List<String> refusedWhileDraining() {
    return read(ledger.refusals::stream);
  }

  /** The right service: returns the calls that another service or environment has received. */
  List<Request> atWrongService() {
    Set<String> wrong = Set.of(Fleet.OTHER, Fleet.STAGING);
    return read(() ->
        ledger.requests().stream()
            .filter(each -> each.beganAt != Ledger.NEVER)
            .filter(
                each -> each.receivers.stream().anyMatch(life -> wrong.contains(life.service))));
  }

  /** Returns the calls without a lane that the instance in a lane has received. */
  List<Request> inForeignLane() {
    return read(() ->
        ledger.requests().stream()
            .filter(each -> each.work != null && each.work != Work.LANE)
            .filter(
                each -> each.receivers.stream().anyMatch(life -> life.service.equals(Fleet.LANE))));
  }

  /** Share and lane outlive each fault: returns how the last calls since this moment miss them. */
  List<String> misroutedSince(long moment, FleetRouting routing) {
    return read(() -> {
      List<String> wrong = new ArrayList<>();
      List<Life> ofLane =
          lastCalls(moment, 10, each -> each.work == Work.LANE && !each.receivers.isEmpty())
              .stream()
              .map(each -> each.receivers.getFirst())
              .toList();
      if (routing.hasLane()
          && (ofLane.size() < 10
              || ofLane.stream().anyMatch(life -> !life.service.equals(Fleet.LANE)))) {
        wrong.add("the last calls of the lane went to " + ofLane);
      }
      boolean hasBothVersions =
          instances()
                  .filter(life -> life.stoppedBy == null)
                  .map(life -> life.isCanary)
                  .distinct()
                  .count()
              == 2;
      // A call that still waits in a full pool may be for either version.
      List<Request> usual =
          lastCalls(
              moment,
              100,
              each ->
                  each.work != Work.LANE
                      && (!each.receivers.isEmpty() || each.endedAt == Ledger.NEVER));
      long waiting = usual.stream().filter(each -> each.receivers.isEmpty()).count();
      long ofCanary =
          usual.stream()
              .filter(each -> !each.receivers.isEmpty() && each.receivers.getFirst().isCanary)
              .count();
      if (routing.percent() > 0
          && hasBothVersions
          && !ledger.hasDamping
          && (usual.size() < 100
              || ofCanary > routing.percent() + 6
              || ofCanary + waiting < routing.percent() - 6)) {
        wrong.add("version 2 got " + ofCanary + " of the last " + usual.size() + " calls");
      }
      return wrong.stream();
    });
  }

  private List<Request> lastCalls(long moment, int count, Predicate<Request> kind) {
    return ledger.requests().stream()
        .filter(each -> each.beganAt >= moment && each.beganAt != Ledger.NEVER)
        .filter(kind)
        .sorted(Comparator.comparingLong((Request each) -> each.beganAt).reversed())
        .limit(count)
        .toList();
  }

  /** It heals: returns the new processes that got no calls for this time, without a fault. */
  List<Delay> newButNotCalled(Duration time) {
    return read(() ->
        instances()
            .filter(life -> !ledger.hasDamping && hasWaitedInVain(life, time.toMillis()))
            .map(this::delayOf));
  }

  /** It heals: returns the running instances that have got no calls since this moment. */
  List<Life> notCalledSince(long moment) {
    return read(() ->
        instances()
            .filter(life -> !ledger.hasDamping && life.stoppedBy == null)
            .filter(life -> life.receivedBetween(moment, Ledger.NEVER) < SOME_CALLS));
  }

  /** Returns the calls that began before this moment and still wait for a process that runs. */
  List<Request> underWaySince(long moment) {
    return read(() ->
        ledger.requests().stream()
            .filter(each -> each.beganAt < moment && each.endedAt == Ledger.NEVER)
            .filter(each -> !isOfStoppedLoad(each))
            .filter(each -> each.receivers.stream().anyMatch(life -> wasAnswering(life, each))));
  }

  private <T> List<T> read(Supplier<Stream<T>> query) {
    synchronized (ledger) {
      return query.get().toList();
    }
  }

  private Stream<Request> failed() {
    return ledger.requests().stream()
        .filter(each -> each.failure != null && !isOfStoppedLoad(each));
  }

  /** Spring does not wait for the threads of the load, and closes its clients under them. */
  private static boolean isOfStoppedLoad(Request request) {
    return request.work != Work.JOB
        && request.caller != null
        && request.caller.stoppedAt < request.endedAt;
  }

  private Delay delayOf(Life life) {
    long from = callableFrom(life);
    long faultAt =
        ledger.faults.stream()
            .mapToLong(fault -> fault.from)
            .filter(at -> at < life.readyAt)
            .max()
            .orElseThrow();
    return life.received.stream()
        .filter(at -> at >= from)
        .skip(SOME_CALLS - 1)
        .findFirst()
        .map(at -> new Delay(life, at - faultAt, true))
        .orElse(
            new Delay(life, Math.min(life.stoppedAt, System.currentTimeMillis()) - faultAt, false));
  }

  /** The time of a process that has started beside the old one begins when that has ended. */
  private long callableFrom(Life life) {
    return ledger.faults.stream()
        .filter(fault -> fault.kind == Kind.OVERLAP && fault.from < life.readyAt)
        .mapToLong(fault -> fault.to)
        .reduce(life.readyAt, Math::max);
  }

  private boolean hasWaitedInVain(Life life, long millis) {
    long from = callableFrom(life);
    if (from > System.currentTimeMillis() - millis) {
      return false;
    }
    long to = from + millis;
    return ledger.faults.stream().anyMatch(fault -> fault.from < life.readyAt)
        && life.stoppedAt > to
        && hadCaller(from, to)
        && isCalm(from, to)
        && life.receivedBetween(from, to) < SOME_CALLS;
  }

  private boolean hadCaller(long from, long to) {
    return ledger.lives.stream()
        .filter(life -> life.service.equals(Fleet.CALLER))
        .anyMatch(life -> life.readyAt < from && life.stoppedAt > to);
  }

  private Stream<Life> instances() {
    return ledger.lives.stream().filter(life -> life.service.equals(Fleet.STOCK));
  }

  private boolean isCalm(long from, long to) {
    return ledger.faults.stream().allMatch(fault -> fault.overlap(from, to).isZero());
  }

  /** After most faults a pool may hold dead connections, which fail a call at any later time. */
  private static boolean mayFail(Fault fault, Request request) {
    if (fault.kind.isInGoodOrder() || fault.from > request.endedAt) {
      return false;
    }
    return switch (fault.kind) {
      case KILL, REMOVAL ->
          request.beganAt - AFTER_KILL_MILLIS <= fault.to
              && (!request.isGet || fault.host.equals(Objects.requireNonNull(request.caller).host));
      case STALL -> request.beganAt - REUNION_MILLIS <= fault.to;
      default -> true;
    };
  }

  /**
   * The instance of a call that waits in a full pool was chosen before it left. It drains only up
   * to a limit, and not while long calls keep all connections.
   */
  private boolean hasOutwaitedTheDrain(Request request, int poolSize) {
    long waited = request.endedAt - request.beganAt;
    return poolSize < Integer.MAX_VALUE
        && request.receivers.isEmpty()
        && waited > QUICK_MILLIS
        && (waited > DRAIN_MILLIS
            || instances()
                .filter(life -> life.stoppedAt < request.endedAt)
                .anyMatch(life -> lastingCalls(life, request) >= poolSize));
  }

  private long lastingCalls(Life instance, Request during) {
    return ledger.requests().stream()
        .filter(each -> LASTING.contains(each.work) && each.receivers.contains(instance))
        .filter(each -> each.beganAt <= during.endedAt && each.endedAt >= during.beganAt)
        .count();
  }

  /**
   * A slow reader returns its connection to the pool after the process at the other end has gone.
   * Apache's client checks a connection only if that has been idle for two seconds. Other methods
   * than POST are retried.
   */
  private boolean mayHaveTakenClosedConnection(Request request) {
    return request.isPost
        && request.receivers.isEmpty()
        && ledger.requests().stream()
            .filter(read -> read.work == Work.LARGE)
            .filter(read -> request.beganAt - read.endedAt < UNCHECKED_MILLIS)
            .anyMatch(read ->
                read.receivers.stream()
                    .filter(life -> life.stoppedAt < read.endedAt)
                    .anyMatch(life ->
                        read.endedAt <= request.endedAt || outlastsRestart(read, life, request)));
  }

  /** A reactive client returns the connection while its reader still works off a buffer. */
  private boolean outlastsRestart(Request read, Life former, Request request) {
    return Objects.equals(read.caller, request.caller)
        && instances()
            .filter(life -> life.host.equals(former.host))
            .anyMatch(life -> former.stoppedAt < life.readyAt && life.readyAt < request.beganAt);
  }

  /**
   * Jetty's reactive client 4.1.5 may read twice at once if a consumer that lags asks for more.
   * That is so rare that a control does not show it (jetty-reactive-httpclient, issue 999).
   */
  private static boolean hasLostRaceInJetty(Request request) {
    return (request.work == Work.LARGE || request.work == Work.STREAM)
        && String.valueOf(request.failure).contains("ReadPendingException");
  }

  /**
   * Apache's client lets the kernel end a connection after three probes, 5 s apart, which a silence
   * of 10 s can swallow. Which calls that meets is chance, so a control shows it for another kind
   * of work.
   */
  private boolean wasEndedByKeepalive(Request request) {
    return String.valueOf(request.failure).contains("Exception: Connection timed out")
        && silence(request).compareTo(Duration.ofSeconds(10)) >= 0;
  }

  /** The caller hears of a new process a moment after it is ready. */
  private boolean wasReadyFor(Life life, Request request) {
    boolean wasCalled = !life.received.isEmpty() && life.received.get(0) < request.beganAt;
    boolean isKnown = !ledger.hasDamping && life.readyAt < request.beganAt - NEWS_MILLIS;
    return (wasCalled || isKnown) && Math.min(life.stoppedAt, life.replacedAt) > request.endedAt;
  }

  /** An operating system delivers what a process has sent, even if that process is killed. */
  private static boolean wasAnswering(Life instance, Request request) {
    return instance.stoppedAt >= request.endedAt
        || (instance.stoppedBy == Kind.KILL && request.sentAt < instance.stoppedAt)
        || (instance.stoppedBy == Kind.DEPLOYMENT && request.sentAt != Ledger.NEVER);
  }

  private Stream<Fault> faultsMetBy(Request request) {
    List<String> ends =
        List.of(Objects.requireNonNull(request.caller).host, request.receivers.get(0).host);
    return ledger.faults.stream()
        .filter(fault -> ends.contains(fault.host))
        .filter(fault -> fault.from <= request.endedAt && fault.to >= request.beganAt);
  }

  private Duration silence(Request request) {
    return faultsMetBy(request)
        .filter(fault -> EnumSet.of(Kind.CABLE, Kind.REBOOT, Kind.TAKEOVER).contains(fault.kind))
        .map(fault -> fault.overlap(request.beganAt, request.endedAt))
        .reduce(Duration.ZERO, Duration::plus);
  }
}
