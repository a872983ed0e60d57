package io.gossip.sim;

import io.gossip.membership.Member;
import io.gossip.membership.MemberStatus;
import io.gossip.membership.MembershipEvent;
import io.gossip.swim.Merge;
import io.gossip.swim.Misconduct;
import io.gossip.swim.Output;
import io.gossip.swim.Seed;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The output of a process. It passes the calls of the state machine to the kernel, at once or later
 * if a fault delays them.
 */
final class SimOutput implements Output {
  private static final List<Class<?>> EVENTS =
      List.of(MembershipEvent.class.getPermittedSubclasses());
  private static final List<MemberStatus> STATUSES = List.of(MemberStatus.values());

  private final SimWorld world;
  private final SimNode node;
  private final Sockets sockets;
  private final Bounds bounds;
  private final @Nullable SimCipher cipher;
  private final ArrayDeque<Runnable> heldDatagrams = new ArrayDeque<>();
  private final ArrayDeque<Runnable> heldStreams = new ArrayDeque<>();
  private @Nullable Output replacement;
  private boolean blocked;
  private boolean full;
  private long dropped;

  SimOutput(
      SimWorld world, SimNode node, Sockets sockets, Bounds bounds, @Nullable SimCipher cipher) {
    this.world = world;
    this.node = node;
    this.sockets = sockets;
    this.bounds = bounds;
    this.cipher = cipher;
  }

  /** Sends streams and look-ups to this output instead of the world, until it is {@code null}. */
  void receive(@Nullable Output instead) {
    replacement = instead;
  }

  /** Sets whether messages are held before they are sent. */
  void block(boolean held) {
    blocked = held;
    release();
  }

  /**
   * Sets whether the send buffer is full: datagrams are then dropped, and writes to streams wait.
   */
  void fill(boolean noRoom) {
    full = noRoom;
    release();
  }

  /** Drops everything that is held, at the end of the process. */
  void end() {
    heldDatagrams.clear();
    heldStreams.clear();
  }

  /** Returns the number of datagrams dropped because the send buffer was full. */
  long dropped() {
    return dropped;
  }

  private void release() {
    if (!blocked) {
      run(heldDatagrams);
    }
    if (!blocked && !full) {
      run(heldStreams);
    }
  }

  private static void run(ArrayDeque<Runnable> held) {
    while (!held.isEmpty()) {
      held.remove().run();
    }
  }

  @Override
  public void refused(@Nullable InetSocketAddress source, Misconduct misconduct, String detail) {
    if (source != null) {
      node.addMisconductSource(source);
    }
  }

  @Override
  public @Nullable InetSocketAddress otherEnd(long stream) {
    StreamSide side = sockets.side(stream);
    return side == null ? null : side.otherEnd();
  }

  @Override
  public void send(InetSocketAddress to, ByteBuffer packet) {
    ByteBuffer bytes = copy(packet);
    world.trace('D', node, bytes);
    node.loop().sends(bytes);
    bounds.sends(world.now(), to, packet.remaining());
    sendSealed(to, cipher == null ? bytes : cipher.seal(to, bytes));
  }

  /** Sends a datagram without encrypting it again. */
  void sendSealed(InetSocketAddress to, ByteBuffer bytes) {
    if (blocked) {
      heldDatagrams.add(() -> sendNow(to, bytes));
    } else {
      sendNow(to, bytes);
    }
  }

  private void sendNow(InetSocketAddress to, ByteBuffer bytes) {
    if (full) {
      dropped++;
    } else {
      world.network().send(sockets, to, bytes);
    }
  }

  @Override
  public void connect(long stream, InetSocketAddress to) {
    world.trace('C', node, stream, to.hashCode());
    if (replacement != null) {
      replacement.connect(stream, to);
    } else {
      StreamSide side = world.network().open(sockets, stream);
      inTurn(() -> world.network().connect(side, to));
    }
  }

  @Override
  public void write(long stream, ByteBuffer frame) {
    bounds.writes(frame.remaining());
    ByteBuffer bytes = copy(frame);
    world.trace('F', node, bytes);
    if (replacement != null) {
      replacement.write(stream, bytes);
    } else {
      StreamSide side = sockets.side(stream);
      if (side != null) {
        inTurn(() -> side.write(bytes));
      }
    }
  }

  @Override
  public void keep(long stream) {
    StreamSide side = sockets.side(stream);
    if (side != null) {
      side.keepAlive();
    }
  }

  @Override
  public void close(long stream) {
    world.trace('X', node, stream, 0);
    if (replacement != null) {
      replacement.close(stream);
    } else {
      StreamSide side = sockets.remove(stream); // the process gets no more input from it
      if (side != null) {
        inTurn(side::closeByProcess);
      }
    }
  }

  private void inTurn(Runnable action) {
    if (blocked || full) {
      heldStreams.add(action);
    } else {
      action.run();
    }
  }

  @Override
  public void resolve(Seed seed) {
    world.trace('R', node, seed.host().hashCode(), seed.port());
    if (replacement != null) {
      replacement.resolve(seed);
    } else {
      world.resolve(node, seed);
    }
  }

  @Override
  public void merged(Merge merge) {
    node.merges().add(merge);
  }

  @Override
  public void publish(MembershipEvent event) {
    Member member = event.member();
    long kind = EVENTS.indexOf(event.getClass());
    long name = member.id().value().hashCode();
    long standing = (long) member.incarnation() << Byte.SIZE | STATUSES.indexOf(member.status());
    world.trace('E', node, kind << Integer.SIZE ^ name, member.generation());
    world.trace('e', node, standing, member.stateVersion());
    node.published(event);
  }

  private static ByteBuffer copy(ByteBuffer buffer) {
    byte[] bytes = new byte[buffer.remaining()];
    buffer.duplicate().get(bytes);
    return ByteBuffer.wrap(bytes).asReadOnlyBuffer();
  }
}
