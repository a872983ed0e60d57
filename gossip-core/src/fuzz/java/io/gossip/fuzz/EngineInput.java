package io.gossip.fuzz;

import io.gossip.membership.Member;
import io.gossip.membership.MemberStatus;
import io.gossip.membership.MembershipEvent;
import io.gossip.membership.NodeId;
import io.gossip.sim.Effect;
import io.gossip.sim.QuietExtensions;
import io.gossip.sim.RecordingOutput;
import io.gossip.sim.SimSigner;
import io.gossip.swim.Seed;
import io.gossip.swim.Sharing;
import io.gossip.swim.StreamEnd;
import io.gossip.swim.SwimConfig;
import io.gossip.swim.SwimLoad;
import io.gossip.swim.SwimReport.Phase;
import io.gossip.swim.engine.Swim;
import io.gossip.wire.Header;
import io.gossip.wire.JoinMessage.Join;
import io.gossip.wire.Message;
import io.gossip.wire.ProbeMessage.Ping;
import io.gossip.wire.ProbeMessage.PingReq;
import io.gossip.wire.ProbeMessage.Watch;
import io.gossip.wire.Protocol;
import io.gossip.wire.Update;
import io.gossip.wire.ViewHash;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;

/**
 * Runs one state machine through the steps that an input chooses. The input also decides whether
 * the state machine signs. One byte selects each step: a packet with messages that look valid or
 * with any bytes, a frame, a change of a stream, the passing of time, or a call by the application.
 */
final class EngineInput {

  private static final long GENERATION = 1_767_225_600_000L;
  private static final int MEMBERS = 6;
  private static final int MAX_TIMERS_AT_ONCE = 100_000;
  private static final int MAX_LOAD = 50_000;

  private final Choices choices;
  private final List<InetSocketAddress> addresses = addresses();
  private final RecordingOutput output = new RecordingOutput(Packets.CLUSTER);
  private final Swim swim;
  private final PlausibleMessages plausible;
  private final Deque<Long> opened = new ArrayDeque<>();
  private final Set<NodeId> joinedIds = new HashSet<>();
  private long lastAccepted;
  private long now;

  EngineInput(Choices choices) {
    this.choices = choices;
    Member self =
        new Member(
            new NodeId("self"),
            GENERATION,
            0,
            MemberStatus.ALIVE,
            addresses.get(0),
            "z1",
            Protocol.RANGE,
            0,
            Map.of());
    @Nullable SimSigner signer = choices.below(2) == 0 ? null : SimSigner.of("self");
    List<Seed> seeds = choices.below(2) == 0 ? List.of() : List.of(new Seed("10.0.0.2", 7946));
    swim =
        new Swim(
            self, SwimConfig.lan(), seeds, new SplittableRandom(7), output, Sharing.NONE, signer);
    QuietExtensions.addTo(swim);
    plausible = new PlausibleMessages(self, addresses, signer != null);
    swim.start(0);
    checkInvariants();
  }

  boolean hasMoreInput() {
    return !choices.isEmpty();
  }

  void step() {
    switch (choices.below(12)) {
      case 0, 1, 2, 3 -> swim.receive(now, source(), ByteBuffer.wrap(packet(messages())));
      case 4 -> swim.receive(now, source(), ByteBuffer.wrap(packetOfAnything()));
      case 5 -> swim.received(now, chosenStream(), ByteBuffer.wrap(packet(messages())));
      case 6 -> changeStream();
      case 7 -> callByApplication();
      case 8 -> receiveJoin();
      default -> advanceTime(1_000_000L << choices.below(16));
    }
    checkInvariants();
  }

  /** Lets ten seconds pass without input. */
  void finish() {
    advanceTime(10_000_000_000L);
    checkInvariants();
  }

  // Steps

  private InetSocketAddress source() {
    return plausible.address(choices);
  }

  private byte[] packet(List<Message> messages) {
    long view = choices.below(2) == 0 ? swim.membership().hash() : choices.nextLong();
    int incarnation = choices.below(4) == 0 ? (int) choices.nextLong() : 0;
    long sender = plausible.handle(choices.below(MEMBERS));
    int flags = choices.below(2);
    long addressee = incarnation == 0 ? swim.membership().self().identity().handle() : 0;
    return Packets.of(
        new Header(1, flags, Packets.CLUSTER_HASH, sender, incarnation, view), messages, addressee);
  }

  private byte[] packetOfAnything() {
    long sender = plausible.handle(choices.below(MEMBERS));
    return Packets.around(choices.block(), choices.next(), sender, choices.nextLong());
  }

  private List<Message> messages() {
    List<Message> messages = new ArrayList<>();
    for (int i = choices.below(4); i >= 0; i--) {
      messages.add(plausible.message(choices));
    }
    return messages;
  }

  private void receiveJoin() {
    long stream = acceptStream();
    List<Message> messages = new ArrayList<>();
    messages.add(new Join(choices.next(), false, Join.SEED));
    Update.Alive record = plausible.joiner(choices);
    messages.add(record);
    messages.addAll(messages());
    Header header = new Header(1, 0, Packets.CLUSTER_HASH, record.handle(), 0, 0);
    swim.received(now, stream, ByteBuffer.wrap(Packets.of(header, messages)));
  }

  private long acceptStream() {
    InetSocketAddress from = source();
    output.setOtherEnd(--lastAccepted, from);
    return lastAccepted;
  }

  private long chosenStream() {
    int choice = choices.below(3);
    Long open = opened.peek();
    return choice == 0 && open != null ? open : lastAccepted;
  }

  private void changeStream() {
    switch (choices.below(4)) {
      case 0 -> acceptStream();
      case 1 -> swim.connected(now, chosenStream());
      case 2 -> {
        StreamEnd end = choices.of(StreamEnd.values());
        swim.closed(now, chosenStream(), end);
        opened.poll();
      }
      default -> swim.resolved(now, new Seed("10.0.0.2", 7946), List.of(source(), source()));
    }
  }

  private void callByApplication() {
    NodeId who = new NodeId(new String[] {"self", "b", "c", "d"}[choices.below(4)]);
    switch (choices.below(6)) {
      case 0 -> swim.reportFailure(now, who);
      case 1 -> swim.forget(now, who);
      case 2 -> swim.rejoin(now);
      case 3 -> swim.spread(now);
      case 4 -> {
        Map<String, @Nullable String> change = new HashMap<>();
        change.put("k" + choices.below(4), choices.below(2) == 0 ? null : "v" + choices.next());
        swim.update(now, change);
      }
      default -> {
        if (choices.next() == 255) { // rare, as most inputs would otherwise end early
          swim.leave(now);
        }
      }
    }
  }

  private void advanceTime(long nanos) {
    long end = now + nanos;
    for (int i = 0; swim.nextDeadline() <= end; i++) {
      FuzzFailure.unless(i < MAX_TIMERS_AT_ONCE, "the timers do not end");
      now = Math.max(now, swim.nextDeadline());
      swim.expire(now, choices.next() == 1);
      takeEffects();
    }
    now = end;
  }

  // Checks

  private void checkInvariants() {
    takeEffects();
    Member self = swim.membership().self();
    plausible.selfHandle = self.identity().handle();
    boolean present =
        swim.phase() == Phase.ALONE
            || swim.phase() == Phase.JOINING
            || swim.phase() == Phase.JOINED
            || swim.phase() == Phase.ISOLATED;
    FuzzFailure.unless(
        !present || self.status() == MemberStatus.ALIVE,
        self + " in its own view, while " + swim.phase());
    FuzzFailure.unless(
        !present || swim.membership().find(self.id()).filter(self::equals).isPresent(),
        "not in its own view");
    FuzzFailure.unless(
        self.id().value().equals("self") && self.generation() >= GENERATION,
        "the node has another id or an older generation");
    FuzzFailure.unless(
        !present || viewHash() == swim.membership().hash(), "the view hash is wrong");
    SwimLoad load = swim.load();
    FuzzFailure.unless(
        load.rumors() + load.probes() + load.relayed() + load.streams() + load.links() < MAX_LOAD,
        "the load is too high: " + load);
    swim.report(now);
  }

  private long viewHash() {
    long hash = 0;
    NodeId previous = null;
    for (Member member : swim.membership().members()) {
      FuzzFailure.unless(member.status().isActive(), member + " is among the active members");
      FuzzFailure.unless(
          previous == null || previous.compareTo(member.id()) < 0, "the members are out of order");
      previous = member.id();
      hash += ViewHash.of(member.identity().handle(), member.incarnation(), member.stateVersion());
    }
    return hash;
  }

  /** Takes the recorded effects, and checks that each member joins before it fails or leaves. */
  private void takeEffects() {
    for (Effect effect : output.take()) {
      if (effect instanceof Effect.Sent sent) {
        rememberNonces(sent.messages());
      } else if (effect instanceof Effect.Wrote wrote) {
        rememberNonces(wrote.messages());
      } else if (effect instanceof Effect.Connected connected) {
        opened.addLast(connected.stream());
      } else if (effect instanceof Effect.Closed closed) {
        opened.remove(closed.stream());
      } else if (effect instanceof Effect.Published published) {
        checkEvent(published.event());
      }
    }
  }

  private void rememberNonces(List<Message> messages) {
    for (Message message : messages) {
      if (message instanceof Ping ping) {
        plausible.lastNonce = ping.nonce();
      } else if (message instanceof PingReq request) {
        plausible.lastNonce = request.nonce();
      } else if (message instanceof Join join) {
        plausible.lastNonce = join.nonce();
      } else if (message instanceof Watch watch) {
        plausible.lastNonce = watch.nonce();
      }
    }
  }

  private void checkEvent(MembershipEvent event) {
    if (event instanceof MembershipEvent.Joined joined) {
      FuzzFailure.unless(joinedIds.add(joined.member().id()), "joined twice: " + event);
    } else if (event instanceof MembershipEvent.Failed failed) {
      FuzzFailure.unless(joinedIds.remove(failed.member().id()), "this was not a member: " + event);
    } else if (event instanceof MembershipEvent.Left left) {
      FuzzFailure.unless(joinedIds.remove(left.member().id()), "this was not a member: " + event);
    }
  }

  private static List<InetSocketAddress> addresses() {
    List<InetSocketAddress> addresses = new ArrayList<>();
    for (int i = 1; i <= MEMBERS + 2; i++) {
      try {
        addresses.add(
            new InetSocketAddress(InetAddress.getByAddress(new byte[] {10, 0, 0, (byte) i}), 7946));
      } catch (UnknownHostException e) {
        throw new IllegalStateException("four bytes are always a valid address", e);
      }
    }
    return addresses;
  }
}
