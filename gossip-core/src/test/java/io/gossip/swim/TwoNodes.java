package io.gossip.swim;

import io.gossip.membership.Identity;
import io.gossip.membership.Member;
import io.gossip.membership.MemberStatus;
import io.gossip.membership.MembershipEvent;
import io.gossip.membership.NodeId;
import io.gossip.sim.QuietExtensions;
import io.gossip.sim.Simulation;
import io.gossip.swim.engine.Swim;
import io.gossip.wire.Header;
import io.gossip.wire.Limits;
import io.gossip.wire.MalformedPacketException;
import io.gossip.wire.Message;
import io.gossip.wire.PacketReader;
import io.gossip.wire.PacketWriter;
import io.gossip.wire.Protocol;
import io.gossip.wire.RepairMessage.Digest;
import io.gossip.wire.Update;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.function.Consumer;

/**
 * Two state machines that reach only each other, and without delay. All other members are records
 * that an unknown sender has told them. Time passes only when the test says so.
 */
public final class TwoNodes {

  private static final int TOLD_AT_ONCE = 500;

  /** Sends no regular probes, and tells rumors only a few times and soon. */
  public static final SwimConfig QUIET =
      SwimConfig.lan().toBuilder()
          .probeInterval(Duration.ofHours(1))
          .retransmitMultiplier(1)
          .bandwidth(1 << 30)
          .build();

  public final Side a;
  public final Side b;
  private final Deque<Runnable> deliveries = new ArrayDeque<>();
  private final PacketWriter writer = new PacketWriter(Limits.FRAME_BYTES);
  private final PacketReader reader =
      new PacketReader(Header.clusterHash("default"), Protocol.RANGE);
  private long now;

  /** Whether packets of one node reach the other. */
  boolean connected = true;

  /**
   * The number of packets with a digest that arrive before one is lost; if negative, none is lost.
   */
  public int digestsUntilLoss = -1;

  public TwoNodes() {
    this(QUIET);
  }

  public TwoNodes(SwimConfig config) {
    this(config, QuietExtensions::addTo, QuietExtensions::addTo);
  }

  /** Creates two nodes whose engines get their extensions from these functions. */
  public TwoNodes(SwimConfig config, Consumer<Swim> extendA, Consumer<Swim> extendB) {
    a = new Side("a", 0, config, extendA);
    b = new Side("b", 1, config, extendB);
    a.learns(b.self());
    b.learns(a.self());
  }

  /** One of the two nodes. */
  public final class Side implements Output {
    public final Swim swim;
    final InetSocketAddress address;
    private final NodeId id;

    /** The messages that it has sent to the other node since {@link TwoNodes#forget}. */
    final List<Message> said = new ArrayList<>();

    /** The bytes that it has sent to the other node since then. */
    int bytes;

    Side(String name, int number, SwimConfig config, Consumer<Swim> extend) {
      id = new NodeId(name);
      address = Simulation.address(number);
      Member self =
          new Member(
              id,
              SingleNodeHarness.GENERATION,
              0,
              MemberStatus.ALIVE,
              address,
              "",
              Protocol.RANGE,
              0,
              Map.of());
      // Packet size probes would add bytes.
      SwimConfig numbers = config.toBuilder().without(Rule.SIZE_TRIALS, Rule.PATH_CHECKS).build();
      swim =
          new Swim(
              self, numbers, List.of(), new SplittableRandom(number), this, Sharing.NONE, null);
      extend.accept(swim);
      swim.start(0);
    }

    private Update.Alive self() {
      return new Update.Alive(id, SingleNodeHarness.GENERATION, 0, address, "", Protocol.RANGE, 0);
    }

    /** Receives these updates from an unknown sender. */
    public void learns(Update... updates) {
      for (int from = 0; from < updates.length; from += TOLD_AT_ONCE) {
        writer.begin(new Header(1, 0, Header.clusterHash("default"), 99, 0, 0), Limits.FRAME_BYTES);
        writer.addAddressee(swim.membership().self().identity().handle());
        for (int i = from; i < Math.min(updates.length, from + TOLD_AT_ONCE); i++) {
          if (!writer.add(updates[i])) {
            throw new IllegalArgumentException("no room for " + updates[i]);
          }
        }
        swim.receive(now, Simulation.address(100_000), writer.finish());
      }
      deliver();
    }

    /** Pings the other node, so that they learn each other's view hash. */
    public void pings() {
      swim.reportFailure(now, otherThan(this).id);
      deliver();
    }

    long hash() {
      return swim.membership().hash();
    }

    /** Returns the messages of one kind that it has sent. */
    public <M extends Message> List<M> said(Class<M> kind) {
      List<M> found = new ArrayList<>();
      for (Message message : said) {
        if (kind.isInstance(message)) {
          found.add(kind.cast(message));
        }
      }
      return found;
    }

    @Override
    public void send(InetSocketAddress to, ByteBuffer packet) {
      Side target = otherThan(this);
      if (!connected || !to.equals(target.address)) {
        return;
      }
      byte[] copy = new byte[packet.remaining()];
      packet.get(copy);
      bytes += copy.length;
      List<Message> messages = read(copy);
      said.addAll(messages);
      if (isLost(messages)) {
        return;
      }
      deliveries.add(() -> target.swim.receive(now, address, ByteBuffer.wrap(copy)));
    }

    private boolean isLost(List<Message> messages) {
      return messages.stream().anyMatch(Digest.class::isInstance) && digestsUntilLoss-- == 0;
    }

    @Override
    public void connect(long stream, InetSocketAddress to) {}

    @Override
    public void write(long stream, ByteBuffer frame) {
      throw new AssertionError("there are no streams here");
    }

    @Override
    public void keep(long stream) {}

    @Override
    public void close(long stream) {}

    @Override
    public void resolve(Seed seed) {}

    @Override
    public void publish(MembershipEvent event) {}
  }

  private Side otherThan(Side one) {
    return one == a ? b : a;
  }

  private List<Message> read(byte[] packet) {
    try {
      return reader.read(ByteBuffer.wrap(packet)).messages();
    } catch (MalformedPacketException e) {
      throw new AssertionError(e);
    }
  }

  private void deliver() {
    while (!deliveries.isEmpty()) {
      deliveries.remove().run();
    }
  }

  /** Lets time pass for both nodes. */
  public void advanceTime(Duration time) {
    long end = now + time.toNanos();
    long next = Math.min(a.swim.nextDeadline(), b.swim.nextDeadline());
    while (next <= end) {
      now = Math.max(now, next);
      a.swim.expire(now, false);
      b.swim.expire(now, false);
      deliver();
      next = Math.min(a.swim.nextDeadline(), b.swim.nextDeadline());
    }
    now = end;
  }

  /**
   * Lets time pass without contact until neither node has rumors to tell, and then one more second.
   */
  public void rumorsEnd() {
    connected = false;
    while (a.swim.report(now).rumors() + b.swim.report(now).rumors() > 0) {
      advanceTime(Duration.ofSeconds(1));
    }
    advanceTime(Duration.ofSeconds(1));
    connected = true;
    forget();
  }

  /** Clears the messages and bytes recorded so far. */
  public void forget() {
    a.said.clear();
    a.bytes = 0;
    b.said.clear();
    b.bytes = 0;
  }

  public int bytes() {
    return a.bytes + b.bytes;
  }

  public boolean agree() {
    return a.hash() == b.hash();
  }

  /** The record of the member with this number, in this incarnation. */
  public static Update.Alive member(int number, int incarnation) {
    return alive(new NodeId("m" + number), incarnation, Simulation.address(number + 2));
  }

  public static long handle(int number) {
    return new Identity(new NodeId("m" + number), SingleNodeHarness.GENERATION).handle();
  }

  /**
   * The records of the members with the numbers {@code from} to {@code to}, the last one excluded.
   */
  public static Update.Alive[] members(int from, int to, int incarnation) {
    Update.Alive[] members = new Update.Alive[to - from];
    for (int i = from; i < to; i++) {
      members[i - from] = member(i, incarnation);
    }
    return members;
  }

  private static Update.Alive alive(NodeId id, int incarnation, InetSocketAddress address) {
    return new Update.Alive(
        id, SingleNodeHarness.GENERATION, incarnation, address, "", Protocol.RANGE, 0);
  }
}
