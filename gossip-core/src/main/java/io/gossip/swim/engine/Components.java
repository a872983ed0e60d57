package io.gossip.swim.engine;

import io.gossip.membership.Member;
import io.gossip.membership.MemberStatus;
import io.gossip.swim.Output;
import io.gossip.swim.Rule;
import io.gossip.swim.Seed;
import io.gossip.swim.Sharing;
import io.gossip.swim.Signer;
import io.gossip.swim.SwimConfig;
import io.gossip.swim.SwimLoad;
import io.gossip.swim.SwimStats;
import io.gossip.swim.diagnosis.DeathClaims;
import io.gossip.swim.diagnosis.Diagnosis;
import io.gossip.swim.diagnosis.PathProblems;
import io.gossip.swim.extension.Extension;
import io.gossip.swim.extension.ExtensionHost;
import io.gossip.swim.join.Admission;
import io.gossip.swim.join.EntryCheck;
import io.gossip.swim.join.FormerMembers;
import io.gossip.swim.join.Introductions;
import io.gossip.swim.join.JoinRules;
import io.gossip.swim.join.Joining;
import io.gossip.swim.join.SeedList;
import io.gossip.swim.join.SeedSearch;
import io.gossip.swim.members.Convergence;
import io.gossip.swim.members.Dissemination;
import io.gossip.swim.members.EngineContext;
import io.gossip.swim.members.Isolation;
import io.gossip.swim.members.LastMinuteStats;
import io.gossip.swim.members.LocalHealth;
import io.gossip.swim.members.MembershipList;
import io.gossip.swim.members.PacketOrigin;
import io.gossip.swim.members.Peer;
import io.gossip.swim.members.PeerSelector;
import io.gossip.swim.members.PendingEvents;
import io.gossip.swim.members.PendingPings;
import io.gossip.swim.members.ProbeOrder;
import io.gossip.swim.members.RoundTrips;
import io.gossip.swim.members.StateWriter;
import io.gossip.swim.members.Storm;
import io.gossip.swim.members.Streams;
import io.gossip.swim.members.Timers;
import io.gossip.swim.members.Tombstones;
import io.gossip.swim.members.Trails;
import io.gossip.swim.members.VersionedState;
import io.gossip.swim.probe.FailureReports;
import io.gossip.swim.probe.IncomingWatchLinks;
import io.gossip.swim.probe.ProbePaths;
import io.gossip.swim.probe.ProbeTimeouts;
import io.gossip.swim.probe.ProbeTurns;
import io.gossip.swim.probe.Prober;
import io.gossip.swim.probe.Relays;
import io.gossip.swim.probe.TcpChecks;
import io.gossip.swim.probe.UdpChecks;
import io.gossip.swim.probe.WatchLinks;
import io.gossip.swim.probe.ZoneContact;
import io.gossip.swim.spread.Announcement;
import io.gossip.swim.spread.Broadcasts;
import io.gossip.swim.spread.GossipRounds;
import io.gossip.swim.spread.Leaving;
import io.gossip.swim.spread.Newcomers;
import io.gossip.swim.spread.UrgentNews;
import io.gossip.swim.suspicion.ConfirmationPolicy;
import io.gossip.swim.suspicion.CrashQuorum;
import io.gossip.swim.suspicion.DepartedCleanup;
import io.gossip.swim.suspicion.IdConflictCheck;
import io.gossip.swim.suspicion.InheritedHolds;
import io.gossip.swim.suspicion.LocalMember;
import io.gossip.swim.suspicion.MemberRecords;
import io.gossip.swim.suspicion.PartitionHold;
import io.gossip.swim.suspicion.Reconciler;
import io.gossip.swim.suspicion.RemoteSuspicions;
import io.gossip.swim.suspicion.ReturnChecks;
import io.gossip.swim.suspicion.SuspicionTerms;
import io.gossip.swim.suspicion.Suspicions;
import io.gossip.swim.sync.AntiEntropy;
import io.gossip.swim.sync.CatchUp;
import io.gossip.swim.sync.CatchUpAnswers;
import io.gossip.swim.sync.LeaveQueries;
import io.gossip.swim.sync.Reconnecting;
import io.gossip.swim.transmit.Outbox;
import io.gossip.swim.transmit.PacketSizeProbes;
import io.gossip.swim.transmit.PacketSizes;
import io.gossip.swim.transmit.RepliesToDeparted;
import io.gossip.swim.transmit.Sampling;
import io.gossip.swim.transmit.Signatures;
import io.gossip.swim.transmit.StreamPings;
import io.gossip.swim.transmit.StreamProxy;
import io.gossip.wire.PacketWriter;
import io.gossip.wire.Protocol;
import java.util.List;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * Creates the parts of one state machine and connects them. The parts that hold state come first,
 * the exchanges with other members follow. Each part uses only parts that are created before it.
 */
public final class Components {

  private static final long HOUSEKEEPING_NANOS = 5_000_000_000L;

  final Timers timers = new Timers();
  final PendingEvents pendingEvents = new PendingEvents();
  final LocalHealth health;
  final Isolation isolation;
  final Dissemination rumors;
  public final ProbeOrder order;
  final Tombstones tombstones;
  public final MembershipList list;
  public final Convergence convergence;
  public final LocalMember self;
  final PacketSizes packetSizes;
  final Outbox outbox;
  public final PeerSelector selector;

  public final Trails trails;
  final PartitionHold hold;
  final InheritedHolds inheritedHolds;
  final IdConflictCheck idConflict;
  public final Suspicions suspicions;
  final DepartedCleanup departedCleanup;
  final ReturnChecks returns;
  public final MemberRecords records;
  public final Reconciler reconciler;
  final Streams streams;
  final StreamPings streamPings;
  final Prober prober;
  final FailureReports failureReports;
  final PacketSizeProbes packetSizeProbes;
  final Relays relays;
  final AntiEntropy antiEntropy;
  final GossipRounds rounds;
  final Joining joining;
  final Introductions introductions;
  final SeedList seeds;
  final SeedSearch seedSearch;
  final FormerMembers formerMembers;
  final Admission admission;
  final EntryCheck entries;
  final WatchLinks links;
  final IncomingWatchLinks incomingLinks;
  final StreamProxy proxy;
  final Leaving leaving;
  final Announcement stateBroadcast;
  final Broadcasts broadcasts;
  final UrgentNews urgentNews;
  final CatchUp catchUp;
  final ZoneContact zoneContact;
  final Extensions extensions = new Extensions();
  final ExtensionHost host;
  final Handover handover;

  final Reconnecting reconnecting;
  final Receiver receiver;
  final StreamReceiver streamReceiver;
  final LastMinuteStats lastMinute;
  final Reporter reporter;
  final Sampling sampling;
  final DeathClaims deathClaims;
  final Diagnosis diagnosis;

  public Components(
      Member member,
      SwimConfig config,
      List<Seed> seeds,
      RandomGenerator random,
      Output output,
      Sharing sharing,
      @Nullable Signer signer,
      SwimStats stats) {
    PacketOrigin source = new PacketOrigin();
    Signatures signatures = new Signatures(config, signer, source, stats, output);
    StateWriter writer = new StateWriter(member.state());
    VersionedState state = writer.state();
    Member own =
        new Member(
            member.id(),
            member.generation(),
            0,
            MemberStatus.ALIVE,
            member.address(),
            member.zone(),
            Protocol.RANGE,
            state.version(),
            state.view());
    health = new LocalHealth(config.has(Rule.LOCAL_HEALTH) ? config.maxLocalHealth() : 0);
    isolation = new Isolation(config, 0);
    rumors =
        new Dissemination(
            config.retransmitMultiplier(),
            Dissemination.RUMORS_PER_MEMBER * config.maxMembers(),
            PacketWriter::sizeOf);
    order = new ProbeOrder(random);
    tombstones = new Tombstones(config.maxTombstones(), stats);
    long handle = own.identity().handle();
    Peer first = new Peer(own, handle, signatures.sign(handle, state), 0);
    signatures.sign(first);
    list = new MembershipList(first, sharing, 0);
    EngineContext context =
        new EngineContext(
            config, list, rumors, pendingEvents, stats, random, timers, new PendingPings(), output);
    ConfirmationPolicy confirmationPolicy = new ConfirmationPolicy(signatures, list);
    Storm storm = new Storm(context);
    convergence = new Convergence(list, rumors);

    packetSizes = new PacketSizes(config);
    outbox = new Outbox(context, packetSizes, health, extensions::addToPing);
    sampling = new Sampling(context, outbox);
    self = new LocalMember(context, writer, health, signatures, convergence, sampling);
    selector = new PeerSelector(context);

    trails = new Trails(config, list, health, source);
    hold = new PartitionHold(context, isolation, health, trails, selector);
    inheritedHolds = new InheritedHolds(context, hold);
    CrashQuorum crashQuorum = new CrashQuorum(list, isolation, confirmationPolicy);
    proxy = new StreamProxy(list, output);
    streams = new Streams(output);
    streamPings = new StreamPings(context, proxy, streams, outbox);
    SuspicionTerms terms =
        new SuspicionTerms(config, list, isolation, crashQuorum, proxy, streamPings);
    suspicions =
        new Suspicions(
            context,
            order,
            isolation,
            hold,
            health,
            terms,
            crashQuorum,
            trails,
            signatures,
            confirmationPolicy);
    idConflict = new IdConflictCheck(context, self, outbox, this::resume);
    RepliesToDeparted repliesToDeparted = new RepliesToDeparted(config, list, tombstones, outbox);
    returns = new ReturnChecks(context, source, tombstones, streamPings, outbox);
    departedCleanup = new DepartedCleanup(context, tombstones);
    records =
        new MemberRecords(
            context,
            storm,
            self,
            idConflict,
            tombstones,
            departedCleanup,
            repliesToDeparted,
            suspicions,
            order,
            signatures,
            source,
            trails);
    reconciler =
        new Reconciler(
            context,
            storm,
            self,
            records,
            returns,
            suspicions,
            order,
            signatures,
            source,
            new RemoteSuspicions(
                context, self, tombstones, suspicions, crashQuorum, confirmationPolicy),
            convergence);
    RoundTrips roundTrips = new RoundTrips(config);
    ProbeTimeouts times = new ProbeTimeouts(config, list, terms, isolation, health, roundTrips);
    packetSizeProbes = new PacketSizeProbes(context, packetSizes, roundTrips, outbox);
    UdpChecks udpChecks = new UdpChecks(context, outbox);
    TcpChecks tcpChecks = new TcpChecks(context, outbox);
    JoinParts joins =
        new JoinParts(
            context, storm, seeds, self, idConflict, tombstones, signatures, streams, outbox);
    joining = joins.joining;
    introductions = joins.introductions;
    this.seeds = joins.seeds;
    seedSearch = joins.seedSearch;
    prober =
        new Prober(
            context,
            storm,
            new ProbeTurns(context, order, hold),
            suspicions,
            crashQuorum,
            trails,
            hold,
            health,
            times,
            new ProbePaths(config, selector, streamPings, hold, times, udpChecks, outbox),
            introductions,
            packetSizeProbes);
    zoneContact = new ZoneContact(context, isolation, health, selector, prober);
    suspicions.finalProbes(prober);
    udpChecks.prober((peer, now) -> prober.verify(now, peer));
    returns.listener(reconciler::returned);
    failureReports = new FailureReports(trails, prober, stats);
    relays = new Relays(context, roundTrips, outbox);
    formerMembers = new FormerMembers(context, streamPings, joining);
    antiEntropy =
        new AntiEntropy(
            context,
            storm,
            tombstones,
            repliesToDeparted,
            signatures,
            reconciler,
            prober,
            joining,
            outbox);
    rounds = new GossipRounds(context, selector, hold, convergence, outbox);
    catchUp = new CatchUp(context, storm, selector, outbox);
    broadcasts = new Broadcasts(context, selector, roundTrips, outbox);
    urgentNews = new UrgentNews(context, broadcasts);
    Newcomers newcomers = new Newcomers(context, storm, broadcasts, urgentNews);
    entries = joins.entries;
    admission =
        new Admission(
            context,
            newcomers,
            this.seeds,
            tombstones,
            new JoinRules(context, self, departedCleanup, signatures, records, joins.proofs),
            entries,
            signatures,
            records,
            reconciler,
            selector,
            streamPings,
            outbox);
    incomingLinks = new IncomingWatchLinks(context, self, proxy, outbox);
    links =
        new WatchLinks(
            context,
            hold,
            prober,
            streamPings,
            trails,
            roundTrips,
            incomingLinks,
            streams,
            tcpChecks,
            outbox);
    host =
        new ExtensionHost(
            context,
            self,
            joining::expectsMembers,
            tombstones,
            signatures,
            source,
            new ExtensionHost.Channels(broadcasts, streams, outbox));
    leaving =
        new Leaving(context, joining, self, incomingLinks, new Announcement(config, broadcasts));
    stateBroadcast = new Announcement(config, broadcasts);
    reconnecting =
        new Reconnecting(
            context, prober, introductions, new LeaveQueries(context, selector, outbox), outbox);
    handover =
        new Handover(context, self, extensions.lasting, this.seeds, joining, reconnecting, leaving);
    deathClaims = new DeathClaims(list);
    MemberNews news =
        new MemberNews(
            context,
            isolation,
            suspicions,
            inheritedHolds,
            reconciler,
            signatures,
            prober,
            antiEntropy,
            deathClaims,
            outbox);
    receiver =
        new Receiver(
            context,
            self,
            idConflict,
            new Addressing(list, joins.proofs),
            news,
            new PingAnswers(context, self, repliesToDeparted, prober, introductions, outbox),
            prober,
            relays,
            reconnecting,
            new RepairReceiver(antiEntropy, catchUp, new CatchUpAnswers(context, storm, outbox)),
            new BroadcastReceiver(context, newcomers, broadcasts, urgentNews, extensions),
            source,
            convergence);
    streamReceiver =
        new StreamReceiver(
            context,
            receiver,
            news,
            streams,
            streamPings,
            joins,
            admission,
            links,
            incomingLinks,
            extensions,
            outbox,
            source);
    diagnosis =
        new Diagnosis(
            context,
            self,
            isolation,
            this.seeds,
            joins.strangers,
            deathClaims,
            new PathProblems(context, udpChecks, tcpChecks, packetSizes, proxy, signer != null));
    lastMinute = new LastMinuteStats(stats);
    reporter =
        new Reporter(
            context,
            self,
            isolation,
            hold,
            trails,
            packetSizes,
            this.seeds,
            links,
            health,
            convergence,
            lastMinute);
  }

  /**
   * Lets this node take part again. No member is accused because of what this node did not hear in
   * the meantime.
   */
  void resume(long now) {
    isolation.paused(now);
    suspicions.isolationEnded(now);
    prober.discardAll(now);
    packetSizeProbes.discard();
    seeds.begin(now);
  }

  /** Starts the tasks that run periodically. */
  void begin(long now, SwimConfig config) {
    armHousekeeping(now, config);
    reconnecting.arm(now);
    links.begin(now);
    admission.begin(now);
    diagnosis.begin(now);
    extensions.tell(Extension::start, now);
    seeds.begin(now);
  }

  /** Removes what is too old, and does the other periodic checks. */
  void housekeeping(long now, SwimConfig config) {
    armHousekeeping(now, config);
    lastMinute.read(now);
    packetSizeProbes.repeatTrials(now);
    departedCleanup.forgetOld(now);
    extensions.tell(Extension::sweep, now);
    self.purge(now, config.tombstoneRetention().toNanos());
  }

  private void armHousekeeping(long now, SwimConfig config) {
    long pause = Math.min(config.departedRetention().toNanos() / 4 + 1, HOUSEKEEPING_NANOS);
    timers.always(now + pause, then -> housekeeping(then, config));
  }

  /** Returns the present sizes of the parts. */
  SwimLoad load() {
    return new SwimLoad(
        rumors.size(),
        prober.underWay(),
        relays.underWay(),
        list.suspicions(),
        streamPings.underWay()
            + joining.underWay()
            + introductions.underWay()
            + admission.underWay(),
        links.size() + incomingLinks.size(),
        timers.size(),
        tombstones.size());
  }
}
