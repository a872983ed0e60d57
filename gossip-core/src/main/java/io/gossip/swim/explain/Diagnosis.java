package io.gossip.swim.explain;

import io.gossip.membership.AddressText;
import io.gossip.membership.MemberStatus;
import io.gossip.membership.Problem;
import io.gossip.membership.Problem.Kind;
import io.gossip.swim.Phrases;
import io.gossip.swim.SwimReport;
import io.gossip.swim.SwimReport.Phase;
import io.gossip.swim.SwimStats;
import io.gossip.swim.detect.Detector;
import io.gossip.swim.detect.LocalMember;
import io.gossip.swim.join.Joins;
import io.gossip.swim.join.SeedList;
import io.gossip.swim.join.Strangers;
import io.gossip.swim.kernel.Kernel;
import io.gossip.swim.view.Peer;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Finds the present problems of this node. A problem that explains another one replaces it. */
public final class Diagnosis {
  private static final long SECOND = 1_000_000_000L;

  /** How long a pause or a wrong death is shown, so that a scrape of the meters finds it. */
  private static final long SHOWN_NANOS = 60 * SECOND;

  /** The time after the start in which a first attempt to join usually ends. */
  private static final long JOIN_NANOS = 6 * SECOND;

  /** Protocol periods without a datagram after which this node is isolated. */
  private static final int SILENT_PERIODS = 7;

  /** Protocol periods within which a connected node usually hears a member. */
  private static final int HEARD_PERIODS = 3;

  /** Others repeat that this node is dead within this time, as long as they think so. */
  private static final long REPEAT_NANOS = 10 * SECOND;

  private static final long LONG_AGO = Long.MIN_VALUE / 2;

  private final long period;
  private final long pauseWarning;
  private final Kernel kernel;
  private final LocalMember self;
  private final SeedList seeds;
  private final Strangers strangers;
  private final DeathClaims deathClaims;
  private final PathProblems paths;
  private final SilentMembers silentMembers;
  private long returns;
  private long otherReturnedAt = LONG_AGO;
  private long startedAt;
  private boolean hasJoined;
  private long longestPause;
  private long pausedAt = LONG_AGO;
  private long unreachableAt = LONG_AGO;
  private long separatedAt = LONG_AGO;
  private @Nullable Kind separatedBy;

  public Diagnosis(Kernel kernel, Detector detector, Joins joins) {
    this.kernel = kernel;
    this.period = kernel.config.probeInterval().toNanos();
    this.pauseWarning = kernel.config.pauseWarning().toNanos();
    this.self = detector.self;
    this.seeds = joins.seeds;
    this.strangers = joins.strangers;
    this.deathClaims = new DeathClaims(kernel.list);
    this.paths = new PathProblems(kernel, detector.udpChecks, detector.tcpChecks);
    this.silentMembers = new SilentMembers(kernel);
  }

  /** Notes that this node starts. */
  public void begin(long now) {
    startedAt = now;
  }

  /** Notes that a member says that this node is dead. */
  public void claimedDead(long now, Peer by) {
    deathClaims.add(now, by);
  }

  /** Notes that this process was paused until now. */
  public void paused(long now, long nanos) {
    if (nanos >= pauseWarning) {
      longestPause = now - pausedAt < SHOWN_NANOS ? Math.max(longestPause, nanos) : nanos;
      pausedAt = now;
    }
  }

  /** Returns the present problems, the most serious first. Must be called about once a second. */
  public List<Problem> check(long now) {
    InetSocketAddress otherProcess = self.otherProcess();
    if (otherProcess != null) {
      return List.of(conflict(otherProcess));
    }
    if (self.isLeaving()) {
      return List.of();
    }
    List<Problem> problems = new ArrayList<>();
    Problem separation = separation(now);
    if (separation != null) {
      problems.add(separation);
      separatedAt = now;
      separatedBy = separation.kind();
    } else if (now - separatedAt > REPEAT_NANOS) {
      separatedBy = null;
    }
    paths.addTo(problems, kernel.isolation.silence(now) < HEARD_PERIODS * period);
    if (now - pausedAt < SHOWN_NANOS) {
      problems.add(pause());
    }
    Problem death = wrongDeath(now);
    if (death != null) {
      problems.add(death);
    }
    List<InetSocketAddress> apart = strangers.addresses(now);
    if (!apart.isEmpty()) {
      problems.add(keptApart(apart));
    }
    return List.copyOf(problems);
  }

  /** Returns what separates this node from other members; {@code null} if nothing does. */
  private @Nullable Problem separation(long now) {
    hasJoined |= kernel.list.size() > 1;
    unreachableAt = deathClaims.showUnreachable(now) ? now : unreachableAt;
    Problem cut = silentMembers.check(now);
    if (self.phase() == Phase.JOINING
        || (self.phase() == Phase.ALONE && seeds.hasFailedEntries())) {
      return notJoined(now);
    }
    if (now - unreachableAt < REPEAT_NANOS) {
      return own(
          Kind.ADDRESS_UNREACHABLE,
          "Other members cannot reach this node at "
              + ownAddress()
              + ", the address that it announces, and have declared it dead",
          "Set gossip.advertise.host and gossip.advertise.port to an address that they reach, and"
              + " open it for UDP and TCP");
    }
    if (kernel.list.activeCount() == 1) {
      return self.phase() == Phase.ISOLATED ? lastMember() : null;
    }
    long silence = kernel.isolation.silence(now);
    if (separatedBy == Kind.NETWORK_CUT && cut != null && hasUnsuspectedMember()) {
      return cut; // a node with few members on its side hears them rarely
    }
    if (silence > SILENT_PERIODS * period && !paths.hasAnswerSince(now - SILENT_PERIODS * period)) {
      return hearsNoMember();
    }

    return silence > HEARD_PERIODS * period || separatedBy == Kind.ISOLATED ? null : cut;
  }

  private boolean hasUnsuspectedMember() {
    return kernel.list.snapshot().count(MemberStatus.ALIVE) > 1;
  }

  /** A node whose cluster has left is not in trouble, unless a running seed refuses it. */
  private @Nullable Problem notJoined(long now) {
    List<SwimReport.SeedReport> missing =
        seeds.report(now).stream().filter(seed -> !Boolean.TRUE.equals(seed.reachable())).toList();
    boolean isRefused = anyProblemBegins(missing, Phrases.REFUSED);
    List<String> sentences = new ArrayList<>(seeds.sourceProblems());
    for (SwimReport.SeedReport seed : missing) {
      sentences.add(
          "Seed "
              + seed.seed()
              + ": "
              + Objects.requireNonNullElse(seed.problem(), "has not answered yet"));
    }
    if (sentences.isEmpty() || now - startedAt < JOIN_NANOS || (hasJoined && !isRefused)) {
      return null;
    }
    return own(
        Kind.NOT_JOINED,
        "This node has found no other member yet, and goes on trying. "
            + String.join("; ", sentences),
        isRefused ? "It joins when the reason for the refusal is gone" : remedyFor(missing));
  }

  private String remedyFor(List<SwimReport.SeedReport> missing) {
    if (anyProblemBegins(missing, Phrases.CLOSED)) {
      return "Read the log of the seed";
    }
    if (missing.isEmpty()) {
      return "It joins when the source answers";
    }
    return seeds.hasFailedEntries()
        ? "If these processes have ended, their entries in the source will expire. If they run, open their port for TCP, or correct their gossip.advertise.host"
        : "Set gossip.seeds to members that run, and that this host reaches over TCP";
  }

  private static boolean anyProblemBegins(List<SwimReport.SeedReport> seeds, String words) {
    return seeds.stream()
        .map(SwimReport.SeedReport::problem)
        .anyMatch(problem -> problem != null && problem.startsWith(words));
  }

  /** Deaths before the last member left are not the reason why this node is alone. */
  private @Nullable Problem lastMember() {
    long lastLeave =
        kernel.list.all().stream()
            .filter(peer -> peer.status() == MemberStatus.LEFT)
            .mapToLong(peer -> peer.since)
            .max()
            .orElse(LONG_AGO);
    List<Peer> dead =
        kernel.list.all().stream()
            .filter(peer -> peer.status() == MemberStatus.DEAD && peer.since > lastLeave)
            .toList();
    if (dead.isEmpty()) {
      return null;
    }
    boolean haveCrashed =
        dead.stream()
            .allMatch(
                peer -> peer.charges().stream().anyMatch(charge -> charge.evidence().showsCrash()));
    return haveCrashed
        ? own(
            Kind.ISOLATED,
            "This node is the last member: the processes of "
                + Names.of(dead)
                + " have ended without leaving",
            "Start them again")
        : hearsNoMember();
  }

  private Problem hearsNoMember() {
    return own(
        Kind.ISOLATED,
        "This node hears no other member",
        (kernel.list.activeCount() == 2
                ? "The only other member may be paused: look for PAUSED in its log. "
                : "")
            + "If the others run, restore the network of this host: they must reach "
            + ownAddress()
            + " over UDP and TCP");
  }

  private Problem conflict(InetSocketAddress other) {
    return own(
        Kind.ID_CONFLICT,
        "Another live process has the same node id "
            + kernel.list.self().member.id()
            + ", at "
            + AddressText.of(other)
            + ". This process, at "
            + ownAddress()
            + ", is the silent one: it takes no part in the cluster and is not called",
        "Stop one of the two, and give it a gossip.node-id of its own");
  }

  private Problem pause() {
    return own(
        Kind.PAUSED,
        "This process was paused for " + (longestPause + SECOND - 1) / SECOND + " s",
        "It runs again, and needs no restart");
  }

  /**
   * Returns the death of this node in the views of others, if the cause was here. A member that
   * returns from a cut takes all others for dead, which says nothing about them.
   */
  private @Nullable Problem wrongDeath(long now) {
    if (returns != kernel.stats.count(SwimStats.Counter.FALSE_DEATHS)) {
      returns = kernel.stats.count(SwimStats.Counter.FALSE_DEATHS);
      otherReturnedAt = now;
    }
    long death = deathClaims.lastAt();
    boolean wasPaused = Math.abs(death - pausedAt) < REPEAT_NANOS;
    boolean wasCut = death - Math.max(separatedAt, otherReturnedAt) < SHOWN_NANOS;
    if (now - death > SHOWN_NANOS
        || (!wasPaused && (wasCut || now - death < REPEAT_NANOS || !deathClaims.showDeath()))) {
      return null;
    }
    return own(
        Kind.DECLARED_DEAD,
        "Other members had declared this node dead and did not call it, because "
            + (wasPaused ? "it was paused" : "its answers did not reach them"),
        "It has returned by itself"
            + (wasPaused
                ? ". To allow longer pauses, raise gossip.swim.unresponsive-floor at all members"
                : ""));
  }

  private Problem keptApart(List<InetSocketAddress> addresses) {
    return own(
        Kind.KEPT_APART,
        "This node stays apart from "
            + Names.first(addresses.stream().map(AddressText::of).toList())
            + ". They have the same cluster name and met because an address was reused, but no"
            + " common member or common seed address shows that they belong together",
        "If these are two environments, give each a gossip.cluster-name of its own. If they are"
            + " one, add a running member of the other side to gossip.seeds");
  }

  private Problem own(Kind kind, String description, String remedy) {
    return new Problem(kind, kernel.list.self().member.id(), description, remedy);
  }

  private String ownAddress() {
    return AddressText.of(kernel.list.self().address());
  }
}
