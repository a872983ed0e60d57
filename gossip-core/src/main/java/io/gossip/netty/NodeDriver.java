package io.gossip.netty;

import io.gossip.crypto.Keyring;
import io.gossip.crypto.PacketCipher;
import io.gossip.crypto.PacketLimits;
import io.gossip.membership.Membership;
import io.gossip.membership.MembershipEvent;
import io.gossip.membership.NodeId;
import io.gossip.swim.Seed;
import io.gossip.swim.Sharing;
import io.gossip.swim.StreamEnd;
import io.gossip.swim.SwimReport;
import io.gossip.swim.SwimStats;
import io.gossip.swim.engine.Swim;
import io.netty.channel.EventLoop;
import io.netty.util.concurrent.ScheduledFuture;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.security.SecureRandom;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.LongConsumer;
import java.util.function.ObjLongConsumer;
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
final class NodeDriver {

  /** Shortest time until the state machine is woken again after it has thrown an exception. */
  private static final long FAULT_PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

  private static final int LOOK_SECONDS = 1;

  private static final Logger log = LoggerFactory.getLogger(NodeDriver.class);

  private final NodeId id;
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
  private final EngineFaults faults;

  private final long firstVersion;
  private final CompletableFuture<Membership> joined = new CompletableFuture<>();
  private final BroadcastProgress departure = new BroadcastProgress();
  final NettyOutput output;
  final ProblemMonitor problems;

  private volatile SwimReport.Phase phase = SwimReport.Phase.ALONE;

  // For the event loop only
  private Membership lastView;
  private @Nullable ScheduledFuture<?> timer;
  private @Nullable ScheduledFuture<?> looks;
  private long armedFor = Long.MAX_VALUE;
  private long notBefore;
  private boolean handlingInput;
  private boolean inputWaiting;

  private boolean stopped;
  private BroadcastProgress spreading = new BroadcastProgress();

  NodeDriver(
      RunSettings settings,
      AddressMonitor address,
      EventLoop loop,
      Transport transport,
      Sockets sockets,
      SeedResolver resolver,
      StreamLimits limits,
      NodeParts parts) {
    Protection protection = parts.protection();
    ShellStats stats = parts.stats();
    this.id = settings.id();
    this.loop = loop;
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
            own -> Sockets.bindDatagrams(transport, loop, own, budget, true),
            this::datagramHandler);
    this.datagrams =
        new Datagrams(source, this, protection, cipher(protection, cluster, secure), stats);
    this.streams = new Streams(loop, transport, limits, stats, this, protection, cluster, secure);
    this.output =
        new NettyOutput(datagrams, streams, resolver, parts, this::resolved, this::joinRequested);
    this.swim =
        new Swim(
            settings.self(address.address()),
            settings.swim(),
            settings.seeds(),
            secure, // a member must not be able to guess the nonces of others
            output,
            Sharing.NONE,
            signing == null ? null : new NodeSigner(signing));
    this.faults = new EngineFaults(stats);
    this.problems = new ProblemMonitor(swim, dispatcher, cluster);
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
    dispatcher.begin(numbered(lastView));
    sockets.streams().pipeline().addLast(new Acceptor(streams, parts.stats()));
    sockets.datagrams().pipeline().addLast(datagramHandler());
    sockets.streams().closeFuture().addListener(closed -> socketClosed("TCP"));
    sockets.datagrams().closeFuture().addListener(closed -> socketClosed("UDP"));
    source.follow();
    input(swim::start);
    looks = loop.scheduleWithFixedDelay(this::look, LOOK_SECONDS, LOOK_SECONDS, TimeUnit.SECONDS);
    sockets.streams().config().setAutoRead(true);
    sockets.datagrams().config().setAutoRead(true);
  }

  private DatagramHandler datagramHandler() {
    return new DatagramHandler(this, datagrams);
  }

  /** Checks the address and the clock of the machine, and logs lasting problems. */
  private void look() {
    lookAtAddress();
    if (clock.wasSet(now())) {
      input(now -> swim.clockSet(now, clock.millis()));
    }
    input(
        now -> {
          swim.noticePause(now);
          parts.sweep();
          problems.check(now);
        });
  }

  private void lookAtAddress() {
    if (address.checkAddress(phase, lastView)) {
      addressChanged();
    }
  }

  private void joinRequested(InetSocketAddress joiner) {
    loop.execute(
        () -> {
          if (address.joinRequestedFrom(joiner, lastView)) {
            addressChanged();
          }
        });
  }

  private void addressChanged() {
    source.follow();
    input(now -> swim.moved(now, address.address()));
  }

  private void socketClosed(String kind) {
    if (!stopped) {
      log.error("The {} socket of gossip node {} closed unexpectedly; restart the node", kind, id);
    }
  }

  /** Closes the sockets. After this, no input is handled and nothing is sent. */
  void end() {
    stopped = true;
    parts.end();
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

  // For any thread

  SwimReport.Phase phase() {
    return phase;
  }

  SwimStats swimStats() {
    return swim.stats();
  }

  /** Completes on the I/O thread once the node has found another member. */
  CompletableFuture<Membership> joined() {
    return joined;
  }

  /** Completes on the I/O thread when the node has left or has been stopped. */
  CompletableFuture<BroadcastProgress.Result> left() {
    return departure.result();
  }

  /** Passes an input to the state machine, on the event loop; does nothing after a stop. */
  void post(ObjLongConsumer<Swim> input) {
    execute(() -> input(now -> input.accept(swim, now)));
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
    input(
        now -> {
          if (departure.begin(now, lastView)) {
            swim.leave(now);
          }
        });
  }

  /** Sends the node's state to the others. An earlier such announcement ends. */
  void spread(BroadcastProgress progress) {
    input(
        now -> {
          spreading.end(now, swim.spreadConfirmed());
          spreading = progress;
          progress.begin(now, lastView);
          swim.spread(now);
        });
  }

  /** Replaces the keys. */
  void keyring(Keyring keys) {
    execute(() -> datagrams.keyring(keys));
  }

  /**
   * Asks the state machine a question. The answer comes on the event loop; it is an exception if
   * the node has been stopped.
   */
  <T> CompletableFuture<T> ask(Question<T> question) {
    CompletableFuture<T> answer = new CompletableFuture<>();
    boolean asked =
        execute(
            () -> {
              try {
                answer.complete(question.apply(swim, now()));
              } catch (RuntimeException | Error e) {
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

  void datagram(InetSocketAddress from, ByteBuffer packet) {
    handle(now -> swim.receive(now, from, packet));
  }

  /** Handles the end of a read. {@code more} says that further datagrams may be waiting. */
  void readComplete(boolean more) {
    inputWaiting = more;
    flushAndSetTimer();
  }

  void accepted(long stream, InetSocketAddress from) {
    input(now -> swim.accepted(now, stream, from));
  }

  void reached(long stream) {
    input(now -> swim.reached(now, stream));
  }

  void connected(long stream) {
    input(now -> swim.connected(now, stream));
  }

  void received(long stream, ByteBuffer frame) {
    assert !handlingInput : "the buffer would be released before the frame is handled";
    input(now -> swim.received(now, stream, frame));
  }

  void declined(long stream, String reason) {
    input(now -> swim.declined(now, stream, reason));
  }

  void closed(long stream, StreamEnd end) {
    input(now -> swim.closed(now, stream, end));
  }

  private void resolved(Seed seed, List<InetSocketAddress> found) {
    execute(
        () -> {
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
    if (stopped) {
      return;
    }
    long now = now();
    handlingInput = true;
    try {
      input.accept(now);
    } catch (RuntimeException | Error e) {
      faults.add(e);
      notBefore = now + FAULT_PAUSE_NANOS;
    } finally {
      handlingInput = false;
    }
    try {
      show(now);
    } catch (RuntimeException | Error e) {
      faults.add(e);
    }
  }

  /** Shows the view first, then the events that led to it. */
  @SuppressWarnings("ReferenceEquality") // the view is the same object until it changes
  private void show(long now) {
    Membership current = swim.membership();
    if (current != lastView) {
      lastView = current;
      dispatcher.show(numbered(current));
    }
    SwimReport.Phase reached = swim.phase();
    if (reached != phase) {
      if (reached == SwimReport.Phase.CONFLICT) {
        problems.check(now); // at once: the application may stop because of it
      }
      phase = reached;
    }
    List<MembershipEvent> events = output.takeEvents();
    if (!events.isEmpty()) {
      dispatcher.publish(events);
    } else if (dispatcher.isStuck()) {
      dispatcher.deliver();
    }
    if (reached == SwimReport.Phase.JOINED && !joined.isDone()) {
      joined.complete(dispatcher.view());
    }
    if (reached == SwimReport.Phase.LEFT) {
      departure.end(now, swim.leaveConfirmed());
    }
    if (!swim.isSpreading()) {
      spreading.end(now, swim.spreadConfirmed());
    }
  }

  private void flushAndSetTimer() {
    if (stopped) {
      return;
    }
    datagrams.flush();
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
