package io.gossip.swim;

import io.gossip.membership.Evidence;
import io.gossip.membership.Identity;
import io.gossip.membership.Member;
import io.gossip.membership.MemberStatus;
import io.gossip.membership.MembershipEvent;
import io.gossip.membership.NodeId;
import io.gossip.membership.ProtocolRange;
import io.gossip.sim.Effect;
import io.gossip.sim.QuietExtensions;
import io.gossip.sim.RecordingOutput;
import io.gossip.sim.Simulation;
import io.gossip.swim.engine.Swim;
import io.gossip.wire.Header;
import io.gossip.wire.Limits;
import io.gossip.wire.Message;
import io.gossip.wire.PacketWriter;
import io.gossip.wire.ProbeMessage.Ack;
import io.gossip.wire.ProbeMessage.Nack;
import io.gossip.wire.ProbeMessage.Ping;
import io.gossip.wire.ProbeMessage.PingReq;
import io.gossip.wire.Protocol;
import io.gossip.wire.Signature;
import io.gossip.wire.SignedBytes;
import io.gossip.wire.Update;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Runs one state machine alone. The test plays all other members, packet by packet, and sees each
 * effect.
 */
public final class SingleNodeHarness {
  static final long GENERATION = 1_767_225_600_000L;
  static final String CLUSTER = "default";
  static final long HASH = Header.clusterHash(CLUSTER);

  public final Swim swim;
  public final InetSocketAddress address = Simulation.address(0);
  private final RecordingOutput output = new RecordingOutput(CLUSTER);
  private final PacketWriter writer = new PacketWriter(Limits.FRAME_BYTES);
  private final Map<InetSocketAddress, Actor> actors = new LinkedHashMap<>();
  private final List<Effect> effects = new ArrayList<>();
  private long now;

  /** Whether the state machine is told that unread input waits. */
  public boolean inputWaits;

  public SingleNodeHarness() {
    this(SwimConfig.lan());
  }

  public SingleNodeHarness(SwimConfig config) {
    this(config, List.of());
  }

  public SingleNodeHarness(SwimConfig config, List<Seed> seeds) {
    this(config, seeds, null);
  }

  public SingleNodeHarness(SwimConfig config, List<Seed> seeds, @Nullable Signer signer) {
    // Watch links would need answers, and packet size probes would add pings.
    this(
        seeds,
        config.toBuilder().watchLinks(0).without(Rule.SIZE_TRIALS, Rule.PATH_CHECKS).build(),
        signer);
  }

  private SingleNodeHarness(List<Seed> seeds, SwimConfig config, @Nullable Signer signer) {
    Member self =
        new Member(
            new NodeId("self"),
            GENERATION,
            0,
            MemberStatus.ALIVE,
            address,
            "",
            Protocol.RANGE,
            0,
            Map.of());
    swim = new Swim(self, config, seeds, new SplittableRandom(7), output, Sharing.NONE, signer);
    QuietExtensions.addTo(swim);
    swim.start(0);
    react();
  }

  /** A harness whose state machine opens watch links; the test decides what happens to them. */
  static SingleNodeHarness watching(List<Seed> seeds) {
    return new SingleNodeHarness(seeds, SwimConfig.lan(), null);
  }

  /** A member played by the test. */
  public final class Actor {
    public final NodeId id;
    public final InetSocketAddress address;
    public long generation = GENERATION;
    public int incarnation;

    /** Signs its statements; {@code null} if it does not sign. */
    @Nullable public Signer signer;

    /** The flags of its packets. */
    public int flags;

    /** Whether it answers pings. */
    public boolean answers = true;

    /** Whether its packets say that its view differs from the view of the node under test. */
    public boolean disagrees;

    /** Whether its packets with records name the node under test. */
    public boolean namesReceiver = true;

    /** The protocol versions that it announces. */
    public ProtocolRange protocol = Protocol.RANGE;

    /** Whether it answers a ping-req with a nack. */
    public boolean nacks = true;

    public Actor(String name, InetSocketAddress address) {
      id = new NodeId(name);
      this.address = address;
    }

    public long handle() {
      return new Identity(id, generation).handle();
    }

    public Update.Alive alive() {
      return alive(incarnation);
    }

    public Update.Alive alive(int inIncarnation) {
      Update.Alive plain =
          new Update.Alive(id, generation, inIncarnation, address, "", protocol, 0);
      Signer own = signer;
      return own == null ? plain : signed(plain, own);
    }

    /** Its refutation, signed if it signs. */
    public Update.Refuted refuted(int inIncarnation) {
      return new Update.Refuted(handle(), inIncarnation, alive(inIncarnation).signature());
    }

    /** Its leave, signed if it signs. */
    public Update.Left left() {
      return new Update.Left(
          handle(), incarnation, sign(SignedBytes.left(HASH, handle(), incarnation)));
    }

    /** Its accusation of another member, signed if it signs. */
    public Update.Charge charge(Actor of, Evidence evidence) {
      return charge(of.handle(), of.incarnation, evidence);
    }

    Update.Charge charge(long subject, int inIncarnation, Evidence evidence) {
      return new Update.Charge(
          handle(),
          evidence,
          sign(SignedBytes.accusationBytes(HASH, subject, inIncarnation, handle(), evidence)));
    }

    /** Its state with one key, signed if it signs. */
    public Update.State state(long version, String key, String value) {
      List<Update.Entry> entries = List.of(new Update.Entry(key, version, value));
      return new Update.State(
          handle(),
          version - 1,
          version,
          0,
          0,
          entries,
          sign(SignedBytes.state(HASH, handle(), version, entries)));
    }

    @Nullable Signature sign(byte[] statement) {
      Signer own = signer;
      return own == null ? null : own.sign(statement);
    }

    /** Sends one packet from its own address. */
    public void says(Message... messages) {
      saysFrom(address, messages);
    }

    void saysFrom(InetSocketAddress source, Message... messages) {
      swim.receive(now, source, packet(messages));
      react();
    }

    /** Writes one frame to a stream. */
    public void writes(long stream, Message... messages) {
      swim.received(now, stream, packet(messages));
      react();
    }

    private ByteBuffer packet(Message... messages) {
      Header header =
          new Header(
              1,
              flags,
              Header.clusterHash(CLUSTER),
              handle(),
              incarnation,
              swim.membership().hash() + (disagrees ? 1 : 0));
      writer.begin(header, Limits.FRAME_BYTES);
      for (Message message : messages) {
        if (!writer.add(message)) {
          throw new IllegalArgumentException("no room for " + message);
        }
      }
      if (namesReceiver && Stream.of(messages).anyMatch(Update.Alive.class::isInstance)) {
        writer.addAddressee(self());
      }
      return writer.finish();
    }

    /** Sends nothing more; an actor with this name takes its address. */
    Actor replacedBy(String name) {
      Actor other = new Actor(name, address);
      actors.put(address, other);
      return other;
    }

    /** Returns its status, active or departed; {@code null} if it is not known. */
    @Nullable
    public MemberStatus status() {
      Member known = find();
      return known == null ? null : known.status();
    }

    /** Returns its record, active or departed; it must be known. */
    public Member record() {
      Member known = find();
      if (known == null) {
        throw new AssertionError(id + " is not known");
      }
      return known;
    }

    private @Nullable Member find() {
      for (Member member : swim.membership().departed()) {
        if (member.id().equals(id)) {
          return member;
        }
      }
      return swim.membership().find(id).orElse(null);
    }
  }

  /** Returns the record with the key and the signature of this signer. */
  static Update.Alive signed(Update.Alive record, Signer by) {
    return new Update.Alive(
        record.id(),
        record.generation(),
        record.incarnation(),
        record.address(),
        record.zone(),
        record.protocol(),
        record.stateVersion(),
        by.key(),
        by.sign(SignedBytes.record(HASH, record, by.key())));
  }

  /** Adds an actor that is not known yet. */
  public Actor stranger(String name) {
    return stranger(name, Simulation.address(actors.size() + 1));
  }

  /** Adds such an actor at this address. */
  public Actor stranger(String name, InetSocketAddress place) {
    Actor actor = new Actor(name, place);
    actors.put(place, actor);
    return actor;
  }

  /** Adds a member that is known, has been heard and has proved its address. */
  public Actor member(String name) {
    return member(name, null);
  }

  /** Adds such a member, which signs if a signer is given. */
  public Actor member(String name, @Nullable Signer signer) {
    Actor actor = stranger(name);
    actor.signer = signer;
    actor.says(actor.alive());
    swim.reportFailure(now, actor.id); // this makes the node ping it, and it answers
    react();
    return actor;
  }

  /** Adds this many members, named b, c, d and so on. */
  public List<Actor> members(int count) {
    List<Actor> members = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      members.add(member(String.valueOf((char) ('b' + i))));
    }
    return members;
  }

  /** Lets the node accept a stream from this address. */
  public void accepts(long stream, InetSocketAddress from) {
    output.setOtherEnd(stream, from);
  }

  /** Makes the application refuse members at this address. */
  void refuseMembersAt(InetSocketAddress place) {
    output.refuseMembersAt(place);
  }

  /** Returns the merges that the node has reported. */
  public List<Merge> merges() {
    return output.merges;
  }

  /** The handle of the node under test. */
  public long self() {
    return swim.membership().self().identity().handle();
  }

  public long now() {
    return now;
  }

  /** Lets time pass; timers expire when they are due. */
  public void advanceTime(Duration time) {
    long end = now + time.toNanos();
    while (swim.nextDeadline() <= end) {
      now = Math.max(now, swim.nextDeadline());
      swim.expire(now, inputWaits);
      react();
    }
    now = end;
  }

  /** Lets time pass until relays are asked to ping the silent member; returns these requests. */
  List<PingReq> requestsFor(Actor silent, List<Actor> relays) {
    List<PingReq> requests = new ArrayList<>();
    effects();
    for (int i = 0; requests.isEmpty() && i < 100; i++) {
      advanceTime(Duration.ofMillis(100));
      List<Effect> effects = effects();
      for (Actor relay : relays) {
        requests.addAll(messages(effects, PingReq.class, relay.address));
      }
    }
    if (requests.isEmpty()) {
      throw new AssertionError("no relay was asked to ping " + silent.id);
    }
    return requests;
  }

  /** Lets time pass while the process does not run. */
  void stopsFor(Duration time) {
    now += time.toNanos();
  }

  void expires() {
    swim.expire(now, false);
    react();
  }

  /** Returns the effects since the last call, answered pings included. */
  public List<Effect> effects() {
    List<Effect> taken = List.copyOf(effects);
    effects.clear();
    return taken;
  }

  /** Returns the events since the last call of this or {@link #effects()}; the rest is dropped. */
  public List<MembershipEvent> events() {
    List<MembershipEvent> events = new ArrayList<>();
    for (Effect effect : effects()) {
      if (effect instanceof Effect.Published published) {
        events.add(published.event());
      }
    }
    return events;
  }

  /** Returns the messages of one kind sent to an actor since the last call; the rest is dropped. */
  public <M extends Message> List<M> sent(Class<M> kind, Actor to) {
    return messages(effects(), kind, to.address);
  }

  /** Returns the messages of one kind among the datagrams to an address. */
  public static <M extends Message> List<M> messages(
      List<Effect> among, Class<M> kind, InetSocketAddress to) {
    List<M> found = new ArrayList<>();
    for (Effect effect : among) {
      if (effect instanceof Effect.Sent sent && sent.to().equals(to)) {
        for (Message message : sent.messages()) {
          if (kind.isInstance(message)) {
            found.add(kind.cast(message));
          }
        }
      }
    }
    return found;
  }

  /** Collects the effects of the last input and lets the actors answer at once. */
  public void react() {
    List<Effect> news = output.take();
    effects.addAll(news);
    for (Effect effect : news) {
      if (effect instanceof Effect.Sent sent && actors.containsKey(sent.to())) {
        for (Message message : sent.messages()) {
          answer(actors.get(sent.to()), message);
        }
      }
    }
  }

  private static void answer(Actor actor, Message message) {
    if (message instanceof Ping ping && actor.answers && ping.target() == actor.handle()) {
      actor.says(new Ack(ping.nonce(), 0));
    } else if (message instanceof PingReq request && actor.nacks) {
      actor.says(new Nack(request.nonce(), request.target()));
    }
  }
}
