package io.gossip.swim.detect;

import io.gossip.membership.NodeId;
import io.gossip.swim.kernel.Kernel;
import io.gossip.swim.kernel.PacketSizeProbes;
import io.gossip.swim.view.Peer;
import io.gossip.wire.ProbeMessage;
import io.gossip.wire.ProbeMessage.Ack;
import io.gossip.wire.ProbeMessage.Nack;
import io.gossip.wire.ProbeMessage.Ping;
import io.gossip.wire.ProbeMessage.PingReq;
import io.gossip.wire.ProbeMessage.RelayedAck;
import io.gossip.wire.ProbeMessage.Watch;
import io.gossip.wire.ProbeMessage.WrongTarget;
import java.net.InetSocketAddress;

/**
 * The failure detector (SWIM §3 and §4.2, and Lifeguard). {@link Prober} asks members, {@link
 * Suspicions} judges those that are silent, and {@link Reconciler} applies what others have found.
 */
public final class Detector {

  /** Gets the findings that lead to a join. */
  public interface Listener {

    /** Handles another process at the address of a member, which has not announced itself. */
    void foundNewProcess(long now, InetSocketAddress address);

    /** Handles the end of the process that had this node's id. */
    void resumed(long now);
  }

  public final LocalMember self;
  public final IdConflictCheck idConflict;
  public final MemberRecords records;
  public final Reconciler reconciler;
  public final MemberNews news;
  public final DepartedCleanup departedCleanup;
  public final RepliesToDeparted repliesToDeparted;
  public final PartitionHold hold;
  public final Prober prober;
  public final PingAnswers pingAnswers;
  public final WatchLinks links;
  public final IncomingWatchLinks incomingLinks;
  public final UdpChecks udpChecks;
  public final TcpChecks tcpChecks;
  final ProbeOrder order;
  final Suspicions suspicions;

  private final Kernel kernel;
  private final Listener listener;
  private final InheritedHolds inheritedHolds;
  private final Relays relays;
  private final PacketSizeProbes sizeProbes;
  private final FailureReports failureReports;
  private final ZoneContact zoneContact;

  public Detector(Kernel kernel, Listener listener) {
    this.kernel = kernel;
    this.listener = listener;
    self = new LocalMember(kernel, new Sampling(kernel));
    idConflict = new IdConflictCheck(kernel, self, this::resume);
    order = new ProbeOrder(kernel.random);
    hold = new PartitionHold(kernel);
    inheritedHolds = new InheritedHolds(kernel, hold);
    ConfirmationPolicy policy = new ConfirmationPolicy(kernel);
    CrashQuorum quorum = new CrashQuorum(kernel, policy);
    SuspicionTerms terms = new SuspicionTerms(kernel, quorum);
    suspicions = new Suspicions(kernel, order, hold, terms, quorum, policy, this::prober);

    repliesToDeparted = new RepliesToDeparted(kernel);
    departedCleanup = new DepartedCleanup(kernel);
    records =
        new MemberRecords(
            kernel, self, idConflict, departedCleanup, repliesToDeparted, suspicions, order);
    RemoteSuspicions remote = new RemoteSuspicions(kernel, self, suspicions, quorum, policy);
    reconciler = new Reconciler(kernel, self, records, suspicions, order, remote);

    udpChecks = new UdpChecks(kernel, this::prober);
    tcpChecks = new TcpChecks(kernel);
    sizeProbes = new PacketSizeProbes(kernel);
    ProbeTimeouts times = new ProbeTimeouts(kernel, terms);
    ProbePaths paths = new ProbePaths(kernel, hold, times, udpChecks, sizeProbes);
    prober = new Prober(kernel, suspicions, quorum, hold, times, paths, listener);
    relays = new Relays(kernel);
    news = new MemberNews(kernel, suspicions, inheritedHolds, reconciler, prober);
    pingAnswers = new PingAnswers(kernel, self, repliesToDeparted, prober);
    incomingLinks = new IncomingWatchLinks(kernel, self);
    links = new WatchLinks(kernel, hold, prober, incomingLinks, tcpChecks);
    failureReports = new FailureReports(kernel, prober);
    zoneContact = new ZoneContact(kernel, prober);
  }

  /** Begins the protocol periods. */
  public void start(long now) {
    self.start(now);
    inheritedHolds.start(now);
    kernel.isolation.paused(now);
    prober.start(
        now + kernel.config.probeInterval().toNanos() / 2, new ProbeTurns(kernel, order, hold));
    links.begin(now);
  }

  /**
   * Handles a message of an active member, and returns whether it was expected. Pings, acks and
   * wrong targets count from any sender, and have methods of their own.
   */
  public boolean handle(long now, Peer sender, ProbeMessage message) {
    return switch (message) {
      case PingReq request -> {
        relays.requested(now, sender, request);
        yield true;
      }
      case RelayedAck(long nonce, long target, _) -> prober.relayAcked(now, nonce, sender, target);
      case Nack(long nonce, _) -> prober.nacked(now, nonce, sender);
      case Ping _, Ack _, WrongTarget _, Watch _ -> false;
    };
  }

  /** Probes a member because a call of the application to it has failed. */
  public void reportFailure(long now, NodeId id) {
    failureReports.add(now, kernel.list.find(id));
  }

  /** Notes whether input is unread that might refute a suspicion. */
  public void inputWaiting(boolean isWaiting) {
    suspicions.inputWaiting(isWaiting);
  }

  /** Handles a pause of this process: the answers that it has missed count against no member. */
  public void paused(long now) {
    kernel.isolation.paused(now);
    prober.discardAll(now);
    sizeProbes.discard();
  }

  /** Starts the probes that an input has led to, and sets alarms. */
  public void settle(long now) {
    for (Peer asked : hold.takeQuestions()) {
      if (asked.isEchoed()) {
        prober.verify(now, asked);
      } else { // perhaps the sender of this packet: its answer must not be longer than the packet
        kernel.timers.whileStaying(now + 1, then -> prober.checkAgain(then, asked.handle));
      }
    }
    if (self.isInConflict()) {
      idConflict.watch(now);
    } else {
      links.arm(now);
      zoneContact.arm(now);
    }
  }

  /** Drops what is too old, and repeats trials. It has to be called every few seconds. */
  public void sweep(long now) {
    sizeProbes.repeatTrials(now);
    departedCleanup.forgetOld(now);
    self.purge(now, kernel.config.tombstoneRetention().toNanos());
  }

  /** Returns the number of pings that are under way for other members. */
  public int relayed() {
    return relays.underWay();
  }

  private void resume(long now) {
    kernel.isolation.paused(now);
    suspicions.isolationEnded(now);
    paused(now);
    listener.resumed(now);
  }

  /** For the parts that are made before it. */
  private Prober prober() {
    return prober;
  }
}
