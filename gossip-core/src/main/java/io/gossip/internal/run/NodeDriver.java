package io.gossip.internal.run;

import io.gossip.crypto.Keyring;
import io.gossip.crypto.PacketCipher;
import io.gossip.crypto.PacketLimits;
import io.gossip.internal.address.AddressMonitor;
import io.gossip.internal.delivery.EventDispatcher;
import io.gossip.internal.io.Acceptor;
import io.gossip.internal.io.BulkStreams;
import io.gossip.internal.io.DatagramHandler;
import io.gossip.internal.io.Datagrams;
import io.gossip.internal.io.EngineFaults;
import io.gossip.internal.io.NetworkInput;
import io.gossip.internal.io.RunIo;
import io.gossip.internal.io.SocketShortage;
import io.gossip.internal.io.Sockets;
import io.gossip.internal.io.SourceSocket;
import io.gossip.internal.io.Streams;
import io.gossip.membership.Membership;
import io.gossip.membership.MembershipEvent;
import io.gossip.membership.NodeId;
import io.gossip.membership.TrailEntry;
import io.gossip.netty.Protection;
import io.gossip.netty.ShellStats;
import io.gossip.netty.Signing;
import io.gossip.swim.Seed;
import io.gossip.swim.Sharing;
import io.gossip.swim.StreamEnd;
import io.gossip.swim.SwimReport;
import io.gossip.swim.SwimStats;
import io.gossip.swim.engine.Swim;
import io.netty.channel.Channel;
import io.netty.channel.EventLoop;
import io.netty.util.concurrent.ScheduledFuture;
import java.net.InetSocketAddress;
import java.net.SocketException;
import java.nio.ByteBuffer;
import java.security.SecureRandom;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.LongConsumer;
import java.util.function.ObjLongConsumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs one state machine on one event loop with one timer. For the event loop only, unless a
 * comment says otherwise.
 *
 * <p>Every input takes the same steps: read the time once, call the state machine, show the view if
 * it has changed, deliver the events, flush what was sent, and set the timer to the next deadline.
 */
public final class NodeDriver implements NetworkInput {

  /** Shortest time until the state machine is woken again after it has thrown an exception. */
  private static final long FAULT_PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

  /** The machine is checked about once a second, if possible when the loop is awake anyway. */
  private static final long EARLIEST_LOOK_NANOS = TimeUnit.MILLISECONDS.toNanos(900);

  private static final long LATEST_LOOK_NANOS = TimeUnit.MILLISECONDS.toNanos(1_100);

  private static final int LOOKS_PER_SOCKET_CHECK = 10;

  private static final Logger log = LoggerFactory.getLogger(NodeDriver.class);

  private final NodeId id;
  private final RunIo io;
  private final EventLoop loop;
  private final Sockets sockets;
  private final AddressMonitor address;
  private final SourceSocket source;
  private final EventDispatcher dispatcher;
  private final NodeParts parts;
  private final long startedAt = System.nanoTime();
  private final WallClock clock = new WallClock(System::currentTimeMillis, now());
  private final Swim swim;
  private final Datagrams datagrams;
  private final Streams streams;
  private final SocketShortage shortage;

  private final long firstVersion;
  private final CompletableFuture<Membership> joined = new CompletableFuture<>();
  private final BroadcastProgress departure = new BroadcastProgress();
  private final EngineFaults faults;
  final NettyOutput output;
  final ProblemMonitor problems;
  final AfterPause afterPause = new AfterPause(System::currentTimeMillis);

  private volatile boolean isSeedAlone;
  private volatile boolean isFetchingMembers;
  private volatile SwimReport.Phase phase = SwimReport.Phase.ALONE;

  // For the event loop only
  private Membership lastView;
  private @Nullable FormerView former;
  private @Nullable ScheduledFuture<?> timer;
  private @Nullable ScheduledFuture<?> looks;
  private long armedFor = Long.MAX_VALUE;
  private long notBefore;
  private long lookedAt;
  private long lookCount;
  private boolean handlingInput;
  private boolean inputWaiting;

  private boolean stopped;
  private BroadcastProgress spreading = new BroadcastProgress();

  /**
   * Creates the state machine, and does not start it.
   *
   * @param failure the end of the run that this one replaces; {@code null} if it replaces none
   */
  NodeDriver(
      RunSettings settings,
      AddressMonitor address,
      RunIo io,
      Sockets sockets,
      NodeParts parts,
      @Nullable Failure failure) {
    Protection protection = parts.protection();
    ShellStats stats = parts.stats();
    this.id = settings.id();
    this.io = io;
    this.loop = io.loop();
    this.faults = io.faults();
    this.shortage = new SocketShortage(io.transport());
    this.sockets = sockets;
    this.address = address;
    this.dispatcher = parts.dispatcher();
    this.parts = parts;
    SecureRandom secure = new SecureRandom();
    Signing signing = protection.signing();
    String cluster = settings.swim().cluster();
    int budget = settings.swim().maxPacketSize();
    this.source =
        new SourceSocket(
            sockets.datagrams(),
            address,
            own -> Sockets.bindDatagrams(io.transport(), loop, own, budget, true),
            this::datagramHandler);
    this.datagrams =
        new Datagrams(source, this, protection, cipher(protection, cluster, secure), stats);
    this.streams = new Streams(io, shortage, stats, this, protection, cluster, secure);
    this.output =
        new NettyOutput(
            datagrams, streams, io.resolver(), protection, this::resolved, this::joinRequested);
    this.swim =
        new Swim(
            settings.self(address.address()),
            settings.swim(),
            settings.seeds(),
            secure, // a member must not be able to guess the nonces of others
            output,
            Sharing.NONE,
            signing == null ? null : new NodeSigner(signing));
    parts.addOns().forEach(addOn -> addOn.extend(swim));
    this.problems = new ProblemMonitor(swim, parts, shortage, failure);
    this.former = failure == null ? null : new FormerView(dispatcher.view());
    this.lastView = swim.membership();
    this.firstVersion = dispatcher.view().version() + 1;
  }

  private static @Nullable PacketCipher cipher(
      Protection protection, String cluster, SecureRandom random) {
    Keyring ring = protection.keyring();
    return ring == null ? null : new PacketCipher(ring, cluster, random, PacketLimits.DEFAULT);
  }

  /** Registers the handlers and starts the state machine. */
  void begin() {
    FormerView kept = former;
    if (kept == null) {
      dispatcher.begin(numbered(lastView));
    }
    sockets
        .streams()
        .pipeline()
        .addLast(new Acceptor(streams, parts.stats(), faults.breakdown, shortage));
    sockets.datagrams().pipeline().addLast(datagramHandler());
    source.follow();
    input(swim::start);
    if (kept != null) {
      input(now -> swim.returnTo(now, kept.others()));
    }
    scheduleLooks();
    sockets.streams().config().setAutoRead(true);
    sockets.datagrams().config().setAutoRead(true);
  }

  /** Sets who gets the bulk streams that others open. */
  public void passBulkStreamsTo(BulkStreams.Taker taker) {
    streams.passBulkStreamsTo(taker);
  }

  /** Creates a further loop with streams, which the caller has to end. */
  public BulkStreams newBulkStreams(String name, int mostFrameBytes, BulkStreams.Input input) {
    return new BulkStreams("gossip-" + id + "-" + name, io, streams, mostFrameBytes, input);
  }

  private DatagramHandler datagramHandler() {
    return new DatagramHandler(this, datagrams);
  }

  private void scheduleLooks() {
    ScheduledFuture<?> before = looks;
    looks =
        loop.scheduleWithFixedDelay(
            this::look, LATEST_LOOK_NANOS, LATEST_LOOK_NANOS, TimeUnit.NANOSECONDS);
    if (before != null) {
      before.cancel(false);
    }
  }

  /** Checks the sockets, the address and the clock of the machine, and logs lasting problems. */
  private void look() {
    lookedAt = now();
    afterPause.awake();
    if (!sockets.streams().isOpen() || !sockets.datagrams().isOpen()) {
      String kind = sockets.streams().isOpen() ? "UDP" : "TCP";
      faults.breakdown.begin(new SocketException("its " + kind + " socket has closed"));
      return;
    }
    if (lookCount++ % LOOKS_PER_SOCKET_CHECK == 0 || !address.isSettled(phase)) {
      lookAtAddress();
    }
    if (clock.wasSet(now())) {
      input(now -> swim.clockSet(now, clock.millis()));
    }
    input(now -> {
      swim.noticePause(now);
      parts.sweep();
      problems.check(now);
    });
  }

  private void lookAtAddress() {
    if (shortage.isPresent()) {
      return; // routes and interfaces cannot be read without a socket
    }
    if (address.checkAddress(phase, lastView)) {
      addressChanged();
    } else {
      source.retry();
    }
  }

  private void joinRequested(InetSocketAddress joiner) {
    loop.execute(() -> {
      if (address.joinRequestedFrom(joiner, lastView)) {
        addressChanged();
      }
    });
  }

  private void addressChanged() {
    source.follow();
    input(now -> swim.moved(now, address.address()));
  }

  /** Closes the sockets. After this, no input is handled and nothing is sent. */
  void end() {
    if (isOver()) {
      return;
    }
    stopped = true;
    parts.end();
    afterPause.end();
    departure.end(now(), swim.leaveConfirmed());
    spreading.end(now(), swim.spreadConfirmed());
    if (timer != null) {
      timer.cancel(false);
    }
    if (looks != null) {
      looks.cancel(false);
    }
    source.close();
    streams.closeAll();
    sockets.streams().close();
    sockets.datagrams().close();
  }

  /**
   * Ends a run that has failed, after its loop has ended. The state machine is not asked, and the
   * sockets are closed that the loop could not close.
   */
  void abandon() {
    parts.end();
    afterPause.end();
    departure.end(now(), 0);
    spreading.end(now(), 0);
    Stream.of(sockets.streams(), sockets.datagrams(), source.channel())
        .filter(Channel::isOpen)
        .forEach(channel -> channel.unsafe().closeForcibly());
  }

  private boolean isOver() {
    return stopped || faults.breakdown.cause() != null;
  }

  // For any thread

  public SwimReport.Phase phase() {
    return phase;
  }

  /** Returns whether a member has accepted the node, and has yet to send the rest of its view. */
  public boolean isFetchingMembers() {
    return isFetchingMembers;
  }

  /** Returns whether the node is a seed, and knows no other member. */
  public boolean isSeedAlone() {
    return isSeedAlone;
  }

  @Override
  public EngineFaults faults() {
    return faults;
  }

  @Override
  public SwimStats swimStats() {
    return swim.stats();
  }

  /** Completes on the I/O thread once the node has found another member. */
  public CompletableFuture<Membership> joined() {
    return joined;
  }

  /** Completes on the I/O thread when the node has left or has been stopped. */
  CompletableFuture<BroadcastProgress.Result> left() {
    return departure.result();
  }

  /** Completes when the view has caught up with the last pause of this process. */
  public CompletableFuture<Void> whenCaughtUp() {
    return afterPause.whenCurrent();
  }

  /** Changes this node's state. */
  public void update(Map<String, @Nullable String> changes) {
    post((engine, now) -> engine.update(now, changes));
  }

  /** Forgets a departed member. */
  public void forget(NodeId member) {
    post((engine, now) -> engine.forget(now, member));
  }

  /** Asks the seeds again to take this node into the cluster. */
  public void rejoin() {
    post(Swim::rejoin);
  }

  /** Returns the report of the state machine; completes on the I/O thread. */
  public CompletableFuture<SwimReport> report() {
    return ask(Swim::report);
  }

  /** Returns the evidence trail of a member; completes on the I/O thread. */
  public CompletableFuture<List<TrailEntry>> trail(NodeId member) {
    return ask((engine, now) -> engine.trail(now, member));
  }

  /** Passes an input to the state machine, on the event loop; does nothing after a stop. */
  void post(ObjLongConsumer<Swim> input) {
    execute(() -> input(now -> input.accept(swim, now)));
  }

  /** Like {@link #post}, for the input of an extension, which gets the time. */
  public void postToExtension(LongConsumer input) {
    post((engine, now) -> engine.input(now, input));
  }

  /** Runs a task on the event loop. Returns {@code false} if the node has been stopped. */
  boolean execute(Runnable task) {
    try {
      loop.execute(task);
      return true;
    } catch (RejectedExecutionException e) {
      log.debug("Gossip node {} has been stopped", id, e);
      return false;
    }
  }

  // Inputs

  /** Leaves the cluster, unless the node does so already. */
  void leave() {
    input(now -> {
      if (departure.begin(now, lastView)) {
        swim.leave(now);
      }
    });
  }

  /** Sends the node's state to the others. An earlier such announcement ends. */
  void spread(BroadcastProgress progress) {
    if (isOver()) {
      progress.end(now(), 0);
    }
    input(now -> {
      spreading.end(now, swim.spreadConfirmed());
      spreading = progress;
      progress.begin(now, lastView);
      swim.spread(now);
    });
  }

  /** Replaces the keys. */
  public void keyring(Keyring keys) {
    execute(() -> datagrams.keyring(keys));
  }

  /**
   * Asks the state machine a question. The answer comes on the event loop; it is an exception if
   * the node has been stopped.
   */
  <T> CompletableFuture<T> ask(Question<T> question) {
    CompletableFuture<T> answer = new CompletableFuture<>();
    boolean asked =
        execute(() -> {
          if (faults.breakdown.cause() != null) {
            answer.completeExceptionally(new IllegalStateException("the node has failed"));
            return;
          }
          try {
            answer.complete(question.apply(swim, now()));
          } catch (Throwable e) {
            faults.add(e);
            answer.completeExceptionally(e);
          }
        });
    if (!asked) {
      answer.completeExceptionally(new IllegalStateException("the node has been stopped"));
    }
    return answer;
  }

  /** A question to the state machine, which does not change it. */
  interface Question<T> {
    T apply(Swim swim, long now);
  }

  @Override
  public void datagram(InetSocketAddress from, ByteBuffer packet) {
    handle(now -> swim.receive(now, from, packet));
  }

  @Override
  public void readComplete(boolean more) {
    inputWaiting = more;
    flushAndSetTimer();
  }

  @Override
  public void reached(long stream) {
    input(now -> swim.reached(now, stream));
  }

  @Override
  public void connected(long stream) {
    input(now -> swim.connected(now, stream));
  }

  @Override
  public void received(long stream, ByteBuffer frame) {
    assert !handlingInput : "the buffer would be released before the frame is handled";
    input(now -> swim.received(now, stream, frame));
  }

  @Override
  public void declined(long stream, String reason) {
    input(now -> swim.declined(now, stream, reason));
  }

  @Override
  public void closed(long stream, StreamEnd end) {
    input(now -> swim.closed(now, stream, end));
  }

  private void resolved(Seed seed, List<InetSocketAddress> found) {
    execute(() -> {
      address.resolved(seed, found);
      lookAtAddress();
      input(now -> swim.resolved(now, seed, found));
    });
  }

  private void wake() {
    timer = null;
    armedFor = Long.MAX_VALUE;
    // After a full read, no suspicion ends in this turn of the event loop: waiting datagrams may
    // refute it. If there are more, the next turn reads them and sets this flag again.
    boolean waiting = inputWaiting;
    inputWaiting = false;
    input(now -> swim.expire(now, waiting));
    if (now() - lookedAt >= EARLIEST_LOOK_NANOS && !isOver()) {
      scheduleLooks();
      look();
    }
  }

  private void input(LongConsumer input) {
    if (handlingInput) {
      // Netty reports this during a call from the state machine, which must not be called back.
      loop.execute(() -> input(input));
      return;
    }
    handle(input);
    flushAndSetTimer();
  }

  private void handle(LongConsumer input) {
    faults.breakdown.awaitMemoryIfShort();
    if (isOver()) {
      return;
    }
    long now = now();
    handlingInput = true;
    try {
      input.accept(now);
    } catch (Throwable e) {
      faults.add(e);
      notBefore = now + FAULT_PAUSE_NANOS;
    } finally {
      handlingInput = false;
    }
    try {
      if (faults.breakdown.cause() == null) { // otherwise the view may be half changed
        show(now);
      }
    } catch (Throwable e) {
      faults.add(e);
    }
  }

  /** Shows the view first, then the events that led to it. */
  @SuppressWarnings("ReferenceEquality") // the view is the same object until it changes
  private void show(long now) {
    Membership current = swim.membership();
    if (current != lastView) {
      lastView = current;
      if (former == null) {
        dispatcher.show(numbered(current));
      }
    }
    SwimReport.Phase reached = swim.phase();
    isFetchingMembers = swim.isFetchingMembers();
    isSeedAlone = current.members().size() == 1 && swim.isSeed();
    if (reached != phase) {
      if (reached == SwimReport.Phase.CONFLICT) {
        problems.check(now); // at once: the application may stop because of it
      }
      phase = reached;
    }
    List<MembershipEvent> events = output.takeEvents();
    if (former != null) {
      takeOver(former, events, now);
    } else if (!events.isEmpty()) {
      dispatcher.publish(events);
    } else if (dispatcher.isStuck()) {
      dispatcher.deliver();
    }
    if (reached == SwimReport.Phase.JOINED && former == null && !joined.isDone()) {
      joined.complete(dispatcher.view());
    }
    if (reached == SwimReport.Phase.LEFT) {
      departure.end(now, swim.leaveConfirmed());
    }
    afterPause.check(now, swim::isViewConfirmedSince);
    if (!swim.isSpreading()) {
      spreading.end(now, swim.spreadConfirmed());
    }
  }

  /** Listeners get what is new, and then start over, because they have missed the rest. */
  private void takeOver(FormerView kept, List<MembershipEvent> events, long now) {
    kept.keep(events);
    if (kept.isReplacedBy(lastView, phase, now)) {
      former = null;
      Membership first = numbered(lastView);
      dispatcher.show(first);
      dispatcher.publish(kept.news());
      dispatcher.begin(first);
    }
  }

  private void flushAndSetTimer() {
    if (isOver()) {
      return;
    }
    try {
      datagrams.flush();
      setTimer();
    } catch (Throwable e) {
      faults.add(e);
    }
  }

  private void setTimer() {
    long deadline = Math.max(swim.nextDeadline(), notBefore);
    if (deadline == armedFor) {
      return;
    }
    if (timer != null) {
      timer.cancel(false);
      timer = null;
    }
    armedFor = deadline;
    if (deadline != Long.MAX_VALUE) {
      timer = loop.schedule(this::wake, Math.max(0, deadline - now()), TimeUnit.NANOSECONDS);
    }
  }

  /** Numbers the views, so that those of a later run are newer than all of an earlier run. */
  private Membership numbered(Membership view) {
    return new Membership(
        firstVersion + view.version(), view.hash(), view.self(), view.members(), view.departed());
  }

  private long now() {
    return System.nanoTime() - startedAt;
  }
}
