package io.gossip.sim;

import io.gossip.membership.Member;
import io.gossip.membership.MemberStatus;
import io.gossip.membership.Membership;
import io.gossip.membership.MembershipEvent;
import io.gossip.swim.SwimReport.Phase;
import io.gossip.swim.engine.Swim;
import io.gossip.wire.Message;
import io.gossip.wire.ProbeMessage.Ack;
import io.gossip.wire.Update;
import java.nio.ByteBuffer;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The event loop of a process, between its sockets and its state machine. It reads input in batches
 * and has one timer, as a real one does. The rules are checked after each step.
 */
final class Loop {
  private static final int READS_AT_A_TIME = 64;
  private static final int EXPIRES_AT_A_TIME = 16;
  private static final int TURNS_BETWEEN_COUNTS = 16;

  private final SimWorld world;
  private final SimNode node;
  private final Swim swim;
  private final Sockets sockets;
  private final InvariantChecker checker;
  private final @Nullable DeathInvariants deathInvariants; // null in a light check
  private final Bounds bounds;
  private final @Nullable SimCipher cipher;
  private final LocalClock clock = new LocalClock();
  private boolean begun;
  private boolean ended;
  private boolean paused;
  private boolean blocked;
  private boolean inside;
  private boolean turnPlanned;
  private long delay;
  private long serviceNanos;
  private long busyUntil;
  private long timerAt = Long.MAX_VALUE;
  private long generation = -1;
  private long handle; // of the process in this generation
  private int reads;
  private int turnsToCount = TURNS_BETWEEN_COUNTS;
  private @Nullable Member self;

  Loop(
      SimWorld world,
      SimNode node,
      Swim swim,
      Sockets sockets,
      Bounds bounds,
      @Nullable SimCipher cipher) {
    this.world = world;
    this.node = node;
    this.swim = swim;
    this.sockets = sockets;
    this.bounds = bounds;
    this.cipher = cipher;
    NodeSpec spec = node.spec();
    serviceNanos = spec.serviceTime().toNanos();
    checker =
        new InvariantChecker(
            spec.id(),
            spec.config(),
            world.historyOfMembers(),
            world.rareEventCounts(),
            world.watchesFully(node.number()));
    deathInvariants =
        world.watchesFully(node.number())
            ? new DeathInvariants(spec.id(), spec.config(), swim.stats()::count)
            : null;
  }

  /** Starts the state machine. Input that came earlier waits until then. */
  void begin() {
    begun = true;
    clock.set(world.now());
    swim.start(0);
    finishTurn(false);
    wake();
  }

  /** Ends the process. */
  void end() {
    ended = true;
    paused = false;
  }

  long localNow() {
    return clock.at(world.now());
  }

  boolean isPaused() {
    return paused;
  }

  // Faults

  void pause() {
    paused = true;
  }

  void resume() {
    paused = false;
    wake();
  }

  /** Sets whether input is left unread, while timers run. */
  void block(boolean held) {
    blocked = held;
    wake();
  }

  /** Delays every turn by this much from now on. */
  void starve(long nanos) {
    delay = nanos;
  }

  /** Sets the processing time of one input; 0 for none. */
  void serviceTime(long nanos) {
    serviceNanos = nanos;
  }

  /** Changes the pace of the timers. */
  void drift(double secondsPerSecond) {
    if (secondsPerSecond != 1) {
      world.ledger.clocksDrift();
    }
    clock.pace(world.now(), secondsPerSecond);
    timerAt = Long.MAX_VALUE;
    arm();
  }

  // Turns

  /** Handles waiting input and due timers, now or after the delay of a starved process. */
  void wake() {
    if (delay == 0) {
      turn();
    } else if (!turnPlanned) {
      turnPlanned = true;
      world.queue().after(delay, this::delayedTurn);
    }
  }

  private void delayedTurn() {
    turnPlanned = false;
    turn();
  }

  private void turn() {
    if (inside || paused || ended || !begun || world.now() < busyUntil) {
      return;
    }
    inside = true;
    Input input = next();
    while (input != null) {
      Input ofEngine = node.messages().streams.take(input);
      if (ofEngine != null) {
        handle(ofEngine);
      }
      if (++reads % READS_AT_A_TIME == 0) {
        expire();
      }
      if (serviceNanos > 0) {
        busyUntil = world.now() + serviceNanos;
        world.queue().after(serviceNanos, this::turn);
        inside = false;
        return;
      }
      input = next();
    }
    expire();
    inside = false;
    arm();
  }

  private @Nullable Input next() {
    return blocked ? null : sockets.poll();
  }

  /**
   * Handles an input that does not come from a socket. {@link #settle} must follow the last of
   * them.
   */
  void take(Input input) {
    beginTurn();
    trace(input);
    input.reach(swim, localNow());
  }

  /** Ends the turn after inputs that did not come from a socket. */
  void settle() {
    finishTurn(false);
    arm();
  }

  private void handle(Input input) {
    trace(input);
    if (cipher != null && input instanceof Input.Datagram datagram) {
      ByteBuffer packet = cipher.open(datagram.from(), datagram.bytes());
      if (packet == null) {
        return;
      }
      beginTurn();
      handleDatagram(new Input.Datagram(datagram.from(), packet));
      finishTurn(false);
      return;
    }
    if (input instanceof Input.Connected connected) {
      endWhenIdle(connected);
    } else if (input instanceof Input.Accepted accepted) {
      endWhenIdle(accepted);
    }
    beginTurn();
    if (input instanceof Input.Datagram datagram) {
      handleDatagram(datagram);
    } else {
      input.reach(swim, localNow());
    }
    if (deathInvariants != null && input instanceof Input.Frame) {
      deathInvariants.afterFrame(localNow());
    }
    finishTurn(false);
  }

  private void endWhenIdle(Input.OfStream opened) {
    StreamSide side = sockets.side(opened.stream());
    if (side != null) {
      side.endWhenIdle();
    }
  }

  private void beginTurn() {
    if (deathInvariants != null) {
      deathInvariants.beforeTurn(localNow(), swim.nextDeadline());
    }
  }

  private void handleDatagram(Input.Datagram datagram) {
    Membership before = swim.membership();
    checker.readDatagram(datagram.bytes());
    if (deathInvariants != null && !checker.isForeignDatagram()) {
      deathInvariants.beforeDatagram(localNow(), checker.isFromMember(datagram.from(), before));
    }
    bounds.asked(datagram.from());
    datagram.reach(swim, localNow());
    bounds.answers(
        () -> InvariantChecker.isMemberAt(datagram.from(), before) || hasProvenItself(datagram),
        checker.mayAnswer(datagram.bytes()));
    Member self = swim.membership().self();
    checker.checkAfterDatagram(before.self(), self, swim.phase());
    if (deathInvariants != null && !checker.isForeignDatagram()) {
      deathInvariants.afterDatagram(checker.messages(), handle(before.self()), handle(self));
    }
  }

  /**
   * Returns whether its sender has just become a member by an ack, and not by announcing itself.
   */
  private boolean hasProvenItself(Input.Datagram datagram) {
    List<Message> messages = checker.messages();
    return messages.stream().anyMatch(Ack.class::isInstance)
        && messages.stream().noneMatch(Update.Alive.class::isInstance)
        && InvariantChecker.isMemberAt(datagram.from(), swim.membership());
  }

  private long handle(Member self) {
    if (self.generation() != generation) {
      generation = self.generation();
      handle = self.identity().handle();
    }
    return handle;
  }

  private void trace(Input input) {
    switch (input) {
      case Input.Datagram datagram -> world.trace('d', node, datagram.bytes());
      case Input.Frame frame -> world.trace('f', node, frame.bytes());
      case Input.OfStream ofStream -> world.trace('s', node, ofStream.stream(), 0);
      default -> world.trace('i', node);
    }
  }

  private void expire() {
    for (int i = 0; swim.nextDeadline() <= localNow(); i++) {
      if (i == EXPIRES_AT_A_TIME) {
        throw new Violation(node + " does not finish: its next deadline stays in the past");
      }
      boolean inputWaiting = !sockets.isEmpty();
      beginTurn();
      swim.expire(localNow(), inputWaiting);
      finishTurn(true);
      if (inputWaiting) {
        return; // the engine may wait with some work until the input is read
      }
    }
  }

  private void arm() {
    long deadline = swim.nextDeadline();
    if (deadline == Long.MAX_VALUE) {
      return;
    }
    long at = Math.max(world.now(), clock.when(deadline));
    if (at < timerAt) {
      timerAt = at;
      world.queue().at(at, () -> fire(at));
    }
  }

  private void fire(long at) {
    if (at == timerAt) {
      timerAt = Long.MAX_VALUE;
      if (world.now() < busyUntil) {
        return; // a turn follows at the end of the busy time
      }
      wake();
    }
  }

  // Checks

  /** Checks a datagram that the process sends. */
  void sends(ByteBuffer datagram) {
    if (self != null && self.status() != MemberStatus.LEFT && swim.phase() == Phase.LEAVING) {
      bounds.stopCountingAnswers(); // a leave has fallen due at the end of this turn
    }
    if (deathInvariants != null) {
      List<Message> messages = checker.read(datagram);
      deathInvariants.sends(localNow(), messages);
      bounds.sendsMessages(world.now(), messages);
    }
  }

  @SuppressWarnings("ReferenceEquality") // the same object means no change
  private void finishTurn(boolean byTimer) {
    Membership view = swim.membership();
    if (view.self() != self) {
      self = view.self();
      world.historyOfMembers().addOwnRecord(node.spec().config().cluster(), self, swim.stats());
      world.environments.add(node.spec(), self);
    }
    checker.checkView(world.now(), view, swim.phase());
    if (deathInvariants != null) {
      deathInvariants.afterTurn(localNow(), view, byTimer);
    }
    if (--turnsToCount <= 0) {
      int kept = view.members().size() + view.departed().size();
      turnsToCount = Math.max(TURNS_BETWEEN_COUNTS, kept); // counting goes through all members
      bounds.holds(swim.load(), kept);
    }
  }

  /** Checks an event that the state machine publishes. */
  void published(MembershipEvent event) {
    checker.published(event);
    if (deathInvariants != null) {
      deathInvariants.publishes(event);
    }
  }

  /** Checks every record of the view, also if the process has only light checks. */
  void checkWholeView() {
    checker.checkWholeView(world.now(), swim.membership());
  }
}
