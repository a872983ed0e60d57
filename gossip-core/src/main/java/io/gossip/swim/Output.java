package io.gossip.swim;

import io.gossip.membership.Member;
import io.gossip.membership.MembershipEvent;
import io.gossip.membership.NodeId;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * The actions that the state machine needs from its environment, such as sending packets. An
 * implementation must not call back into the state machine. The result of a call comes later, as
 * one of the state machine's inputs.
 *
 * <p>A stream is an ordered, reliable, bidirectional connection that carries frames. Streams that
 * the state machine opens have positive numbers, accepted streams have negative ones, and 0 means
 * no stream.
 */
public interface Output {

  /** Sends one datagram. The buffer is valid during the call only. */
  void send(InetSocketAddress to, ByteBuffer packet);

  /**
   * Opens a stream. The answer is {@code Swim.connected} or {@code Swim.closed}. After its own
   * timeout the state machine gives up and calls {@link #close}.
   */
  void connect(long stream, InetSocketAddress to);

  /** Sends one frame on an open stream. The buffer is valid during the call only. */
  void write(long stream, ByteBuffer frame);

  /**
   * Lets a stream stay open without traffic for any length of time. It ends when one of the two
   * processes closes it or ends, or when the kernels find that nothing has passed between the two
   * hosts for a while.
   */
  void keep(long stream);

  /**
   * Closes a stream after all written frames have been sent. The state machine has already
   * forgotten the stream and expects no {@code Swim.closed} for it.
   */
  void close(long stream);

  /** Looks up the addresses of a seed. The answer is {@code Swim.resolved}. */
  void resolve(Seed seed);

  /** The address at the other end of a stream; {@code null} if it is not known. */
  default @Nullable InetSocketAddress otherEnd(long stream) {
    return null;
  }

  /**
   * Returns whether the address belongs to this machine. It may differ from the address that this
   * node announces.
   */
  default boolean isOnThisMachine(InetAddress address) {
    return address.isLoopbackAddress();
  }

  /**
   * Reports that another process asks over a stream to join, so its machine has to reach this one.
   * The answer, if there is one, is {@code Swim.moved}.
   */
  default void askedToJoin(long stream) {}

  /** Reports that this node and another cluster have become one. */
  default void merged(Merge merge) {}

  /** Returns whether members may have this address. */
  default boolean allows(InetAddress address) {
    return true;
  }

  /**
   * Returns whether the application accepts this member at its address. The member is new or has a
   * new address. Its state is not known yet.
   */
  default boolean accepts(Member member) {
    return true;
  }

  /**
   * Returns whether the node that asks to join on this stream has proved that it may use this id.
   */
  default boolean permits(long stream, NodeId name) {
    return true;
  }

  /**
   * Reports misconduct of a member, where members sign their records: at most once for each
   * message.
   *
   * @param source the address of the sender, or of the accuser whose accusations no longer count;
   *     {@code null} if the sender is not proven
   * @param detail a description for people
   */
  default void refused(@Nullable InetSocketAddress source, Misconduct misconduct, String detail) {}

  /**
   * Passes an event to the listeners, after the current input has been handled and the view has
   * been published.
   */
  void publish(MembershipEvent event);
}
