package io.gossip.sim;

import io.gossip.addon.messages.protocol.stream.Batch;
import io.gossip.addon.messages.protocol.stream.Frame;
import io.gossip.addon.messages.protocol.stream.MessageStreams;
import io.gossip.addon.messages.protocol.stream.StreamMember;
import io.gossip.addon.messages.protocol.stream.StreamOutput;
import io.gossip.addon.messages.protocol.stream.StreamView;
import io.gossip.fuzz.MessageStreamFuzz;
import io.gossip.membership.NodeId;
import io.gossip.message.MissedMessages;
import io.gossip.swim.StreamEnd;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Runs the {@link MessageStreams} of a process on its sockets, with the views of its engine. As in
 * a real node, they start with the first message, and take over the accepted streams that begin
 * with a greeting.
 */
final class SimMessageStreams implements StreamOutput {

  /** Keeps the numbers of the streams that it opens apart from those of the engine. */
  private static final long OWN = 1L << 40;

  private static final short GREETING = 0x474D;
  private static final long CONNECT_NANOS = 1_500_000_000L;
  private static final long ROOM_BYTES = 28 << 20;

  private final SimWorld world;
  private final SimNode node;
  private final SimMessages application;
  private final Map<Long, Frame.Hello> connecting = new LinkedHashMap<>();
  private final Set<Long> open = new LinkedHashSet<>();
  private final ArrayDeque<Function<StreamView, Batch>> unsent = new ArrayDeque<>();
  private @Nullable MessageStreams protocol;
  private @Nullable StreamView view;
  private boolean isViewNew;

  SimMessageStreams(SimWorld world, SimNode node, SimMessages application) {
    this.world = world;
    this.node = node;
    this.application = application;
  }

  void publish(Function<StreamView, Batch> message) {
    unsent.add(message);
    after(0, () -> {});
  }

  void viewChanged(StreamView next) {
    view = next;
    isViewNew = true;
    if (protocol != null
        || !unsent.isEmpty()
        || next.others().values().stream().anyMatch(other -> other.undelivered() > 0)) {
      after(0, () -> {});
    }
  }

  boolean mayHaveListeners() {
    return view == null
        || view.isComplete()
        || view.others().values().stream()
            .map(StreamMember::member)
            .anyMatch(other -> other.status().isActive() && StreamMember.listens(other));
  }

  /** Handles an input if it is about messages, and returns what is left of it for the engine. */
  @Nullable Input take(Input input) {
    switch (input) {
      case Input.OfMessages(Runnable action) -> proceed(action);
      case Input.OfStream about when about.stream() > OWN || open.contains(about.stream()) ->
          proceed(() -> handle(about));
      case Input.Frame(long stream, ByteBuffer bytes) when isGreeting(stream, bytes) -> {
        if (view == null || !application.listens()) {
          node.output().close(stream);
        } else {
          opened(stream);
          proceed(() -> handle(new Input.Frame(stream, bytes.slice(2, bytes.remaining() - 2))));
        }
        return new Input.Closed(stream, StreamEnd.CLOSED);
      }
      default -> {
        return input;
      }
    }
    return null;
  }

  private static boolean isGreeting(long stream, ByteBuffer bytes) {
    return stream < 0 && bytes.remaining() > Short.BYTES && bytes.getShort(0) == GREETING;
  }

  private void handle(Input.OfStream input) {
    long stream = input.stream();
    long id = stream > 0 ? stream - OWN : stream;
    if (input instanceof Input.Connected && connecting.containsKey(stream)) {
      ByteBuffer hello = MessageStreamFuzz.bytesOf(connecting.remove(stream));
      opened(stream);
      ByteBuffer greeting = ByteBuffer.allocate(Short.BYTES + hello.remaining());
      node.output().write(stream, greeting.putShort(GREETING).put(hello).flip());
    } else if (input instanceof Input.Frame frame && open.contains(stream)) {
      protocol().received(now(), id, frame.bytes().duplicate());
    } else if (input instanceof Input.Closed) {
      protocol().closed(id);
    }
  }

  private void opened(long stream) {
    open.add(stream);
    node.output().keep(stream);
  }

  /** Runs an action between what the driver of a real node does before and after each input. */
  private void proceed(Runnable action) {
    StreamView present = view;
    if (present == null) {
      return;
    }
    if (protocol == null) {
      protocol =
          new MessageStreams(now(), node.spec().config().cluster(), node.signer(), present, this);
      protocol.listen(application.listens() ? 0 : MessageStreams.NOT_LISTENING);
      after(MessageStreams.TICK_NANOS, this::tick);
    } else if (isViewNew) {
      protocol.viewChanged(now(), present);
    }
    isViewNew = false;
    action.run();
    while (!unsent.isEmpty()) {
      protocol.publish(now(), unsent.remove().apply(present), now());
    }
    protocol.flush(now(), ROOM_BYTES);
  }

  private void tick() {
    protocol().tick(now());
    after(MessageStreams.TICK_NANOS, this::tick);
  }

  private void after(long nanos, Runnable action) {
    world.queue().after(nanos, () -> node.offer(new Input.OfMessages(action)));
  }

  private long now() {
    return node.loop().localNow();
  }

  private MessageStreams protocol() {
    return Objects.requireNonNull(protocol);
  }

  private static long streamOf(long id) {
    return id > 0 ? id + OWN : id;
  }

  @Override
  public void connect(long id, InetSocketAddress to, Frame.Hello hello) {
    connecting.put(streamOf(id), hello);
    node.output().connect(streamOf(id), to);
    after(
        CONNECT_NANOS,
        () -> {
          if (connecting.containsKey(streamOf(id))) {
            protocol().closed(id);
          }
        });
  }

  @Override
  public boolean isWritable(long id) {
    return open.contains(streamOf(id));
  }

  @Override
  public void write(long id, Frame frame) {
    if (isWritable(id)) {
      node.output().write(streamOf(id), MessageStreamFuzz.bytesOf(frame));
    }
  }

  @Override
  public void close(long id) {
    connecting.remove(streamOf(id));
    open.remove(streamOf(id));
    node.output().close(streamOf(id));
  }

  @Override
  public void refused(long stream, boolean isForged) {
    throw new Violation("M1: " + node + " refuses a frame of an honest member");
  }

  @Override
  public void received(NodeId publisher, Batch batch, long ageNanos) {
    application.arrived(batch.reader().next().getInt());
  }

  @Override
  public void missed(MissedMessages missed) {
    application.missed(missed);
  }

  @Override
  public void held(boolean isHeld) {
    application.held().add(isHeld);
    if (node.isLeaving()) {
      node.call("held", (machine, now) -> machine.input(now, _ -> {})); // the leave may end now
    }
  }

  @Override
  public void undelivered(long last) {
    node.update(
        Collections.singletonMap(StreamMember.UNDELIVERED, last == 0 ? null : Long.toString(last)));
  }
}
