package io.gossip.swim.engine;

import io.gossip.membership.Member;
import io.gossip.membership.Membership;
import io.gossip.membership.NodeId;
import io.gossip.membership.Problem;
import io.gossip.membership.TrailEntry;
import io.gossip.swim.Output;
import io.gossip.swim.Seed;
import io.gossip.swim.Sharing;
import io.gossip.swim.Signer;
import io.gossip.swim.StreamEnd;
import io.gossip.swim.SwimConfig;
import io.gossip.swim.SwimLoad;
import io.gossip.swim.SwimReport;
import io.gossip.swim.SwimReport.Phase;
import io.gossip.swim.SwimStats;
import io.gossip.swim.SwimStats.Counter;
import io.gossip.swim.detect.Detector;
import io.gossip.swim.explain.Diagnosis;
import io.gossip.swim.explain.Reporter;
import io.gossip.swim.extension.Extension;
import io.gossip.swim.extension.ExtensionHost;
import io.gossip.swim.join.Introductions;
import io.gossip.swim.join.Joins;
import io.gossip.swim.join.SourceContact;
import io.gossip.swim.kernel.Alarm;
import io.gossip.swim.kernel.Kernel;
import io.gossip.swim.kernel.Timers;
import io.gossip.swim.spread.Spreader;
import io.gossip.swim.view.Peer;
import io.gossip.swim.view.StateLimits;
import io.gossip.wire.Limits;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.LongConsumer;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * The SWIM protocol of one member, as a state machine. Not thread-safe.
 *
 * <p>Its <em>inputs</em> take the time at which they happen, in nanoseconds since an origin that
 * the caller chooses; it must never run backwards. {@link #nextDeadline()} returns when {@link
 * #expire} must be called next. <em>Queries</em> change nothing. When an input returns, all its
 * effects have left through {@link Output}.
 */
public final class Swim {

  private static final int MAX_TIMERS_PER_TURN = 1_000;
  private static final long SWEEP_NANOS = 5_000_000_000L;

  private final Kernel kernel;
  private final Detector detector;
  private final Joins joins;
  private final Spreader spreader;
  private final Extensions extensions = new Extensions();
  private final Handover handover;
  private final Reporter reporter;
  private final Diagnosis diagnosis;
  private final Receiver receiver;
  private final StreamReceiver streamReceiver;
  private boolean started;

  /**
   * Creates the state machine of one process.
   *
   * @param self the member to announce: id, generation (the start time in milliseconds since 1970),
   *     address, zone and first state; incarnation 0, ALIVE
   * @param seeds where to ask to be taken into the cluster; may be empty
   * @param sharing lets the views of simulated processes share equal records
   * @param signer {@code null} if the process does not sign
   * @throws IllegalArgumentException if the state exceeds a limit
   */
  public Swim(
      Member self,
      SwimConfig config,
      List<Seed> seeds,
      RandomGenerator random,
      Output output,
      Sharing sharing,
      @Nullable Signer signer) {
    Findings findings = new Findings();
    kernel = new Kernel(self, config, random, output, sharing, signer, extensions::addToPing);
    detector = new Detector(kernel, findings);
    joins = new Joins(kernel, detector, seeds, findings);
    spreader = new Spreader(kernel, detector, joins);
    handover =
        new Handover(
            kernel,
            detector.self,
            extensions.lasting,
            joins.seeds,
            joins.joining,
            spreader.reconnecting,
            spreader.leaving);
    reporter = new Reporter(kernel, detector, joins.seeds);
    diagnosis = new Diagnosis(kernel, detector, joins);
    receiver = new Receiver(kernel, detector, joins, spreader, extensions, diagnosis);
    streamReceiver = new StreamReceiver(kernel, detector, joins, extensions, receiver);
  }

  /** Adds an extension before the start, and returns it. */
  public <E extends Extension> E extend(Function<ExtensionHost, E> factory) {
    if (started) {
      throw new IllegalStateException("extensions must be added before the start");
    }
    E extension =
        factory.apply(
            new ExtensionHost(
                kernel, detector.self, joins.joining::expectsMembers, spreader.broadcasts));
    extensions.add(extension);
    return extension;
  }

  /** Adds a source of seeds before the start. Its answers come through {@link #input}. */
  public SourceContact addSeedSource(
      String name, SourceContact.Requests requests, SourceContact.Kind kind) {
    if (started) {
      throw new IllegalStateException("sources must be added before the start");
    }
    return joins.addSource(name, requests, kind);
  }

  // Inputs

  /** Starts to join through the seeds, to probe and to gossip. May be called only once. */
  public void start(long now) {
    if (started) {
      throw new IllegalStateException("the state machine must be started only once");
    }
    started = true;
    reporter.readCounters(now);
    diagnosis.begin(now);
    detector.self.enter(joins.seeds.phaseAlone());
    spreader.reconnecting.arm(now);
    detector.start(now);
    planSweep(now);
    extensions.tell(Extension::start, now);
    joins.start(now);
    settle(now);
  }

  /**
   * Does all work that is due.
   *
   * @param inputWaiting whether the caller has input that it has not handed in yet: no member is
   *     declared dead meanwhile
   */
  public void expire(long now, boolean inputWaiting) {
    enter(now);
    detector.inputWaiting(inputWaiting);
    for (int i = 0; i < MAX_TIMERS_PER_TURN; i++) {
      Alarm alarm = kernel.timers.poll(now);
      if (alarm == null) {
        break;
      }
      run(now, alarm);
    }
    settle(now);
  }

  /** Notices a pause of this process, as each input does, and does nothing else. */
  public void noticePause(long now) {
    input(now, _ -> {});
  }

  /** Handles a datagram. Never throws because of its content. */
  public void receive(long now, InetSocketAddress from, ByteBuffer packet) {
    kernel.stats.add(Counter.DATAGRAMS_RECEIVED);
    kernel.stats.add(
        Counter.DATAGRAM_BYTES_RECEIVED, packet.remaining() + kernel.config.datagramOverhead());
    enter(now);
    if (detector.self.isInConflict()) {
      receiver.whileSilent(now, from, packet);
    } else {
      receiver.datagram(now, from, packet);
    }
    settle(now);
  }

  /**
   * Records that the host at the other end of a stream has accepted the connection. Only {@link
   * #connected} shows that its process takes part.
   */
  public void reached(long now, long stream) {
    input(now, _ -> kernel.streams.reached(stream));
  }

  /** Handles the opening of a stream that {@link Output#connect} asked for. */
  public void connected(long now, long stream) {
    input(now, _ -> kernel.streams.connected(now, stream));
  }

  /** Handles a frame from a stream. Never throws because of its content. */
  public void received(long now, long stream, ByteBuffer frame) {
    kernel.stats.add(Counter.FRAMES_RECEIVED);
    kernel.stats.add(
        Counter.FRAME_BYTES_RECEIVED, frame.remaining() + kernel.config.frameOverhead());
    enter(now);
    InetSocketAddress otherProcess = detector.self.otherProcess();
    if (otherProcess != null) {
      streamReceiver.whileSilent(now, stream, frame, otherProcess);
    } else {
      streamReceiver.frame(now, stream, frame);
    }
    settle(now);
  }

  /** Handles the reason why the other end has refused a stream. {@link #closed} follows. */
  public void declined(long now, long stream, String reason) {
    input(now, _ -> joins.joining.declined(now, stream, reason));
  }

  /** Handles the end of a stream, or a stream that could not be opened. */
  public void closed(long now, long stream, StreamEnd end) {
    input(now, _ -> streamReceiver.closed(now, stream, end));
  }

  /** Handles the result of a seed look-up; there are no addresses if it failed. */
  public void resolved(long now, Seed seed, List<InetSocketAddress> addresses) {
    input(now, _ -> joins.seeds.resolved(now, seed, addresses));
  }

  /** Changes the address at which other members reach this process, and tells them. */
  public void moved(long now, InetSocketAddress address) {
    enter(now);
    detector.self.moved(now, address);
    joins.seeds.begin(now); // sources need the new address, and names may differ from there
    settle(now);
  }

  /** Handles a change of the wall clock to this time in milliseconds since 1970. */
  public void clockSet(long now, long millis) {
    enter(now);
    // The monotonic clock of a suspended machine stands still.
    long ahead = Math.min(millis - detector.self.wallMillis(now), Limits.MAX_AGE_MILLIS);
    extensions.paused(now, Math.max(0, ahead) * 1_000_000);
    if (detector.self.clockSet(now, millis)) {
      joins.seeds.begin(now);
    }
    settle(now);
  }

  /**
   * Changes this member's own state and tells the others.
   *
   * @param changes new value by key; {@code null} removes the key
   * @throws IllegalArgumentException if the state would exceed a limit; it is unchanged then
   */
  public void update(long now, Map<String, @Nullable String> changes) {
    enter(now);
    detector.self.write(now, changes);
    extensions.tell(Extension::stateChanged, now);
    settle(now);
  }

  /**
   * Reports that the application could not reach a member, which is then probed at once, directly
   * and over TCP. Ignored if the member is not active, and beyond 20 reports a second and 100 at
   * once.
   */
  public void reportFailure(long now, NodeId id) {
    input(now, _ -> detector.reportFailure(now, id));
  }

  /** Runs an input, such as a write to an extension, and passes it the time. */
  public void input(long now, LongConsumer input) {
    enter(now);
    input.accept(now);
    settle(now);
  }

  /**
   * Forgets another member that has departed: it is no longer shown or contacted; its tombstone
   * stays.
   */
  public void forget(long now, NodeId id) {
    enter(now);
    Peer peer = kernel.list.find(id);
    if (peer != null && !peer.isActive() && peer != kernel.list.self()) {
      detector.departedCleanup.forget(now, peer);
    }
    settle(now);
  }

  /** Asks the seeds again now. */
  public void rejoin(long now) {
    input(now, _ -> joins.seeds.begin(now));
  }

  /** Joins through members that the failed run before this one knew, if they still run. */
  public void returnTo(long now, List<Member> former) {
    input(now, _ -> joins.returnTo(now, former));
  }

  /**
   * Sends this member's current state to all members, until all of them have it or the leave
   * timeout is over: see {@link #isSpreading} and {@link #spreadConfirmed}.
   */
  public void spread(long now) {
    input(now, _ -> spreader.announcement.begin(now, kernel.list.self().newestState(1)));
  }

  /**
   * Hands lasting data over, leaves the cluster and tells the other members. {@link
   * SwimReport.Phase#LEFT} is reached when all reachable ones have confirmed, or after the leave
   * timeout. Packets are still answered as long as the caller hands them in.
   */
  public void leave(long now) {
    input(now, _ -> handover.begin(now));
  }

  // Before and after each input

  /** Before an input: if this process was paused, the answers it missed count against no member. */
  private void enter(long now) {
    long pause = kernel.isolation.pause(kernel.timers.next(), now);
    if (pause > 0) {
      diagnosis.paused(now, pause);
      extensions.paused(now, pause);
      kernel.stats.add(Counter.PAUSES);
      kernel.health.add(1);
      detector.paused(now);
    }
  }

  /** Ends an input: starts the probes that it led to, sets timers and publishes events. */
  private void settle(long now) {
    handover.proceed(now);
    detector.settle(now);
    spreader.settle(now);
    if (detector.self.isLeaving() && !extensions.delayLeave(now)) {
      spreader.leaving.endIfKnown();
    }
    reporter.updatePhase(now);
    extensions.tell(Extension::settle, now);
    joins.settle(now);
    kernel.events.flush(kernel.output);
  }

  private void run(long now, Alarm alarm) {
    if (alarm.scope != Timers.Scope.ALWAYS && detector.self.isInConflict()) {
      alarm.notAfter(now + kernel.config.probeInterval().toNanos());
    } else if (alarm.scope != Timers.Scope.WHILE_STAYING || !detector.self.isLeaving()) {
      alarm.action.run(now);
    }
  }

  private void planSweep(long now) {
    long pause = Math.min(kernel.config.departedRetention().toNanos() / 4 + 1, SWEEP_NANOS);
    kernel.timers.always(now + pause, this::sweep);
  }

  /** Removes what is too old, and does the other periodic checks. */
  private void sweep(long now) {
    planSweep(now);
    reporter.readCounters(now);
    detector.sweep(now);
    extensions.tell(Extension::sweep, now);
  }

  // Queries

  /** Returns when {@link #expire} must be called next; {@link Long#MAX_VALUE} for never. */
  public long nextDeadline() {
    return kernel.timers.next();
  }

  /** Returns the view; the same object until it changes. */
  public Membership membership() {
    return kernel.list.snapshot();
  }

  /** Returns the phase of this node. */
  public Phase phase() {
    return detector.self.phase();
  }

  /** Returns whether this node is among its own seeds, a source lists it, or it has no seeds. */
  public boolean isSeed() {
    return joins.seeds.isSeed();
  }

  /** Returns whether a member has accepted this node, and has yet to send the rest of its view. */
  public boolean isFetchingMembers() {
    return joins.joining.awaitsPages();
  }

  /** Returns whether a member has shown the same view since this time, or there is no other. */
  public boolean isViewConfirmedSince(long time) {
    return reporter.isViewConfirmedSince(time);
  }

  /** Returns a full report on this node, as of {@code now}. */
  public SwimReport report(long now) {
    return reporter.report(now);
  }

  /**
   * Returns the evidence trail of a member, the latest entry last. It is empty if the member is not
   * known or was never accused, and has at most {@link SwimConfig#trailLength} entries.
   */
  public List<TrailEntry> trail(long now, NodeId id) {
    Peer peer = kernel.list.find(id);
    return peer == null ? List.of() : kernel.trails.entriesOf(now, peer);
  }

  /** Returns how many objects the state machine holds now. */
  public SwimLoad load() {
    return new SwimLoad(
        kernel.rumors.size(),
        detector.prober.underWay(),
        detector.relayed(),
        kernel.list.suspicions(),
        kernel.streamPings.underWay() + joins.underWay(),
        detector.links.size() + detector.incomingLinks.size(),
        kernel.timers.size(),
        kernel.tombstones.size());
  }

  /** Returns whether the last {@link #spread} is still under way. */
  public boolean isSpreading() {
    return spreader.announcement.isUnderWay();
  }

  /** Returns how many members are known to have the state of the last {@link #spread}. */
  public int spreadConfirmed() {
    return spreader.announcement.confirmed();
  }

  /** Returns the number of members that have confirmed that this one leaves. */
  public int leaveConfirmed() {
    return spreader.leaving.confirmed();
  }

  /**
   * Checks a whole state against the limits.
   *
   * @throws IllegalArgumentException naming the key, the size and the limit
   */
  public static void checkState(Map<String, String> state) {
    StateLimits.check(state);
  }

  /**
   * Returns the present problems, the most serious first. Call it about once a second, because it
   * compares with the last call. The protocol does not depend on it.
   */
  public List<Problem> problems(long now) {
    return diagnosis.check(now);
  }

  /** Returns the counters; always the same object. */
  public SwimStats stats() {
    return kernel.stats;
  }

  /** Passes what a part has found to a part that is built on it. */
  private final class Findings implements Detector.Listener, Joins.Listener {

    @Override
    public void foundNewProcess(long now, InetSocketAddress address) {
      joins.introductions.foundNewProcess(now, address, Introductions.UNKNOWN);
    }

    @Override
    public void resumed(long now) {
      joins.seeds.begin(now);
    }

    @Override
    public void admitted(long now, Peer joiner, boolean asSeed, boolean isAdditional) {
      spreader.admitted(now, joiner, asSeed, isAdditional);
    }
  }
}
