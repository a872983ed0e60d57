package io.gossip.sim;

import io.gossip.addon.messages.protocol.stream.Batch;
import io.gossip.addon.messages.protocol.stream.Frame;
import io.gossip.addon.messages.protocol.stream.MessageStreams;
import io.gossip.addon.messages.protocol.stream.StreamMember;
import io.gossip.addon.messages.protocol.stream.StreamOutput;
import io.gossip.addon.messages.protocol.stream.StreamView;
import io.gossip.fuzz.MessageStreamFuzz;
import io.gossip.membership.Member;
import io.gossip.membership.MemberStatus;
import io.gossip.membership.NodeId;
import io.gossip.message.MissedMessages;
import io.gossip.wire.Protocol;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * A process of a {@link StreamWorld}, with the rules for what it is told. M7: no message arrives
 * twice or out of order. M8: a listener is told of each message of its life that it does not get.
 * M9: a message is held only when two listeners no longer wait for it, or all.
 */
final class StreamProcess implements StreamOutput {

  /** A message, with its index among those of its publisher. */
  record Sent(StreamProcess publisher, int index, long at) {}

  final int index;
  final boolean listens;
  final long startedAt;
  final List<Sent> published = new ArrayList<>();
  final Set<Sent> received = new LinkedHashSet<>();
  final List<MissedMessages> missed = new ArrayList<>();
  final List<Boolean> held = new ArrayList<>();
  final Map<Long, StreamWorld.Direction> streams = new LinkedHashMap<>();

  /** The link through which all its streams arrive; {@code null} if it has no limit. */
  @Nullable Pipe downlink;

  boolean hasCrashed;
  int batchesWritten;
  int framesWritten;

  private final StreamWorld world;
  private final NodeId id;
  private final long handle;
  private final MessageStreams protocol;
  private final Map<StreamProcess, Integer> next = new HashMap<>();
  private final Map<@Nullable NodeId, Long> reportedAt = new HashMap<>();
  private final ArrayDeque<Runnable> duringPause = new ArrayDeque<>();
  private List<StreamProcess> knownListeners = List.of();
  private boolean isPaused;
  private long undelivered;
  private long lastAccepted;

  StreamProcess(StreamWorld world, int index, boolean listens) {
    this.world = world;
    this.index = index;
    this.listens = listens;
    this.startedAt = world.now;
    this.id = new NodeId("p" + index);
    this.handle = world.random.nextLong();
    this.protocol =
        new MessageStreams(
            world.now, "sim", null, new StreamView(member(true), Map.of(), Set.of(), false), this);
    protocol.listen(listens ? startedAt : MessageStreams.NOT_LISTENING);
    world.after(world.random.nextLong(MessageStreams.TICK_NANOS), this::tick);
  }

  /** Publishes a message of at least four bytes. */
  void publish(int bytes) {
    input(() -> {
      Batch.Builder batch = new Batch.Builder();
      batch.add(new byte[] {'m'}, ByteBuffer.allocate(bytes).putInt(world.sent.size()).array());
      Sent message = new Sent(this, published.size(), world.now);
      published.add(message);
      world.sent.add(message);
      protocol.publish(world.now, batch.build(), world.now);
    });
  }

  void pause(long millis) {
    isPaused = true;
    world.after(
        millis * StreamWorld.MILLI,
        () -> {
          isPaused = false;
          while (!duringPause.isEmpty()) {
            input(duringPause.remove());
          }
        });
  }

  void updateView() {
    see(other -> !other.hasCrashed && !other.isPaused && !world.separates(this, other));
  }

  void see(Predicate<StreamProcess> isAlive) {
    input(() -> {
      Map<Long, StreamMember> others = new LinkedHashMap<>();
      world.processes.forEach(other -> others.put(other.handle, other.member(isAlive.test(other))));
      others.remove(handle);
      knownListeners =
          world.processes.stream()
              .filter(other -> other != this && other.listens && isAlive.test(other))
              .toList();
      protocol.viewChanged(world.now, new StreamView(member(true), others, Set.of(), true));
    });
  }

  /** Ends a stream at both ends. */
  void reset(long stream) {
    input(() -> protocol.closed(stream));
  }

  void receiving(long stream) {
    protocol.receiving(stream);
  }

  void input(Runnable input) {
    if (isPaused) {
      duringPause.add(input);
    } else if (!hasCrashed) {
      input.run();
      protocol.flush(world.now, world.roomBytes);
    }
  }

  private boolean hasOrWasTold(Sent message) {
    long toldAt =
        Math.max(
            reportedAt.getOrDefault(message.publisher.id, -1L), reportedAt.getOrDefault(null, -1L));
    return message.publisher == this
        || message.at < startedAt
        || received.contains(message)
        || toldAt >= message.at;
  }

  void checkHasOrWasTold(Sent message) {
    if (!hasOrWasTold(message)) {
      throw new Violation("M8: " + this + " lacks " + message + " and has not said so");
    }
  }

  private void tick() {
    input(() -> {
      protocol.tick(world.now);
      world.after(MessageStreams.TICK_NANOS, this::tick);
    });
  }

  private StreamMember member(boolean isAlive) {
    Map<String, String> state = new TreeMap<>();
    if (listens) {
      state.put(StreamMember.LISTENS, "");
    }
    if (undelivered > 0) {
      state.put(StreamMember.UNDELIVERED, String.valueOf(undelivered));
    }
    InetSocketAddress address = new InetSocketAddress(InetAddress.getLoopbackAddress(), index);
    return new StreamMember(
        handle,
        new Member(
            id,
            1,
            0,
            isAlive ? MemberStatus.ALIVE : MemberStatus.DEAD,
            address,
            "",
            Protocol.RANGE,
            0,
            state),
        null);
  }

  @Override
  public void connect(long stream, InetSocketAddress to, Frame.Hello hello) {
    StreamProcess other = world.processes.get(to.getPort());
    if (other.hasCrashed || world.separates(this, other)) {
      world.after(1_500 * StreamWorld.MILLI, () -> reset(stream));
      return;
    }
    streams.put(stream, world.new Direction(this, other, --other.lastAccepted));
    other.streams.put(other.lastAccepted, world.new Direction(other, this, stream));
    world.after(2 * StreamWorld.MILLI, () -> write(stream, hello)); // after TCP's handshake
  }

  @Override
  public boolean isWritable(long stream) {
    StreamWorld.Direction direction = streams.get(stream);
    return direction != null && direction.isWritable();
  }

  @Override
  public void write(long stream, Frame frame) {
    StreamWorld.Direction direction = streams.get(stream);
    if (direction != null) {
      framesWritten++;
      batchesWritten += frame instanceof Frame.Data ? 1 : 0;
      ByteBuffer bytes = MessageStreamFuzz.bytesOf(frame);
      direction.send(
          bytes.remaining(),
          () -> {
            if (direction.to.streams.containsKey(direction.idThere)) {
              direction.to.protocol.received(world.now, direction.idThere, bytes);
            }
          });
    }
  }

  @Override
  public void close(long stream) {
    StreamWorld.Direction direction = streams.remove(stream);
    if (direction != null) {
      direction.send(0, () -> direction.to.protocol.closed(direction.idThere));
    }
  }

  @Override
  public void refused(long stream, boolean isForged) {
    throw new Violation("M7: " + this + " refuses a frame of an honest member");
  }

  @Override
  public void received(NodeId publisher, Batch batch, long ageNanos) {
    Sent message = world.sent.get(batch.reader().next().getInt());
    if (!publisher.equals(message.publisher.id)
        || message.index < next.getOrDefault(message.publisher, 0)) {
      throw new Violation("M7: " + this + " gets " + message + " out of order");
    }
    if (message.index > 0) {
      checkHasOrWasTold(message.publisher.published.get(message.index - 1));
    }
    next.put(message.publisher, message.index + 1);
    received.add(message);
  }

  @Override
  public void missed(MissedMessages report) {
    missed.add(report);
    reportedAt.put(report.publisher(), world.now);
  }

  @Override
  public void held(boolean isHeld) {
    Sent message = published.get(held.size());
    held.add(isHeld);

    long holders = knownListeners.stream().filter(other -> other.hasOrWasTold(message)).count();
    if (isHeld && holders < Math.min(2, knownListeners.size())) {
      throw new Violation("M9: " + message + " counts as held, but has " + holders + " holders");
    }
  }

  @Override
  public void undelivered(long last) {
    undelivered = last;
  }

  @Override
  public String toString() {
    return id.value();
  }
}
