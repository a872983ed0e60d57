package io.gossip.spring.actuate.explain;

import io.gossip.GossipNode;
import io.gossip.NodeReport;
import io.gossip.membership.MemberStatus;
import io.gossip.membership.NodeId;
import io.gossip.membership.Problem;
import io.gossip.netty.ProblemLog;
import io.gossip.spring.diagnostics.ProblemSource;
import io.gossip.spring.event.GossipEventPublisher;
import io.gossip.spring.lifecycle.GossipLifecycle;
import io.gossip.spring.lifecycle.LocalService;
import io.gossip.spring.support.tasks.BackgroundLifecycle;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The problems of the node together with those of the application. Once a second it looks for the
 * latter, and logs them and the instances that are not called.
 */
public final class ApplicationProblems extends BackgroundLifecycle {
  /** The most problems that are shown. The least serious ones are left out. */
  private static final int MAX_PROBLEMS = 50;

  /** A report costs the node time for each member, so larger clusters are logged less often. */
  private static final int MEMBERS_PER_SECOND = 500;

  private static final Duration PAUSE = Duration.ofSeconds(1);
  private static final Duration LONGEST_START = Duration.ofMinutes(1);

  private final GossipNode node;
  private final LocalService service;
  private final CallReasons reasons;
  private final Supplier<@Nullable NodeReport> reports;
  private final @Nullable GossipEventPublisher publisher;
  private final List<ProblemSource> sources;
  private final ProblemLog problemLog = new ProblemLog();
  private final ProblemStarts starts = new ProblemStarts();
  private final NotCalledLog notCalledLog = new NotCalledLog(this::isSuspected);
  private final List<Runnable> observers = new CopyOnWriteArrayList<>();
  private volatile List<Problem> own = List.of();
  private @Nullable Long startingSince;
  private long checks;
  private long loggedVersion;
  private boolean dependedOnTime;

  /**
   * Creates the problems, and checks nothing before the start.
   *
   * @param publisher {@code null} if no application events are published
   */
  public ApplicationProblems(
      GossipNode node,
      LocalService service,
      CallReasons reasons,
      Supplier<@Nullable NodeReport> reports,
      @Nullable GossipEventPublisher publisher,
      List<ProblemSource> sources) {
    super("gossip-problems");
    this.node = node;
    this.service = service;
    this.reasons = reasons;
    this.reports = reports;
    this.publisher = publisher;
    this.sources = sources;
  }

  /** Returns the present problems, the most serious first. */
  public List<Problem> current() {
    return Stream.of(node.problems(), own, problemsOfCalls())
        .flatMap(List::stream)
        .limit(MAX_PROBLEMS)
        .toList();
  }

  /** Returns when a present problem was first reported. */
  public Instant startOf(Problem problem) {
    return starts.note(Instant.now(), problem);
  }

  /** Returns why instances are not called. */
  public CallReasons reasons() {
    return reasons;
  }

  /** Runs an action after each check. */
  public void afterEachCheck(Runnable observer) {
    observers.add(observer);
  }

  /** Checks once, as of this {@link System#nanoTime}. */
  synchronized void check(long now) {
    own =
        Stream.concat(
                Stream.of(
                    publisher == null ? null : publisher.blockedBatchListener(now), lateStart(now)),
                sources.stream().map(each -> each.problem(node.id())))
            .filter(Objects::nonNull)
            .toList();
    List<Problem> ofApplication = Stream.concat(own.stream(), problemsOfCalls().stream()).toList();
    problemLog.update(now, node.id(), ofApplication);
    starts.update(
        Instant.now(), Stream.concat(node.problems().stream(), ofApplication.stream()).toList());
    logInstances();
    observers.forEach(Runnable::run);
  }

  /** Calls of a process without sockets fail at every instance, and say nothing about it. */
  private List<Problem> problemsOfCalls() {
    boolean lacksSockets =
        node.problems().stream().anyMatch(each -> each.kind() == Problem.Kind.NO_SOCKETS);
    return reasons.problems().stream()
        .filter(each ->
            !lacksSockets
                || (each.kind() != Problem.Kind.CALLS_FAIL
                    && each.kind() != Problem.Kind.SERVICE_FAILS))
        .toList();
  }

  private @Nullable Problem lateStart(long now) {
    if (!service.isStarting()) {
      startingSince = null;
      return null;
    }
    long since = Objects.requireNonNullElse(startingSince, now);
    startingSince = since;
    if (now - since < LONGEST_START.toNanos()) {
      return null;
    }
    service.startIsLate();
    return new Problem(
        Problem.Kind.NOT_READY,
        node.id(),
        "Service "
            + service.record().serviceId()
            + (service.isAnnounced() ? " is still announced as " : " is still ")
            + service.status()
            + " and gets no calls: "
            + service.statusCause(),
        service.awaitsOnlyContainer()
            ? "See in the container's log which listener, servlet or other application it waits for"
            : "Let it return, and use a separate thread for code that never ends. With"
                + " gossip.status.readiness=false the service does not wait for runners");
  }

  private void logInstances() {
    if (++checks % (1 + node.members().members().size() / MEMBERS_PER_SECOND) != 0) {
      return;
    }
    boolean dependsOnTime = reasons.dependOnTime();
    boolean mayHaveChanged =
        dependsOnTime
            || dependedOnTime
            || notCalledLog.isPending()
            || node.members().version() != loggedVersion;
    NodeReport report = mayHaveChanged ? reports.get() : null;
    if (report != null) {
      dependedOnTime = dependsOnTime;
      loggedVersion = report.view().version();
      reasons.findHeardMembers(report.swim());
      notCalledLog.update(reasons.all(report.swim()), reasons.unanswered(), reasons::exists);
    }
  }

  private boolean isSuspected(String member) {
    return NodeId.isValid(member)
        && node.members()
            .find(new NodeId(member))
            .filter(found -> found.status() == MemberStatus.SUSPECT)
            .isPresent();
  }

  @Override
  protected void begin() {
    background.repeat(() -> check(System.nanoTime()), PAUSE, PAUSE);
  }

  @Override
  public int getPhase() {
    return GossipLifecycle.PHASE + 1;
  }
}
