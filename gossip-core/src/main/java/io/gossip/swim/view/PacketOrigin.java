package io.gossip.swim.view;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import org.jspecify.annotations.Nullable;

/**
 * The origin of the packet that is being handled, and whether this origin is proven. Any node that
 * has the cluster's keys can write any sender address on a datagram. Only two origins are proven:
 * the other end of a stream, and the sender of an answer to a question that no other node got.
 */
public final class PacketOrigin {

  /**
   * Identifies where a packet comes from.
   *
   * @param machine {@code null} if the sender is not known
   * @param port 0 for a stream, where the port has no meaning
   */
  public record Key(@Nullable InetAddress machine, int port, boolean proven) {}

  private static final Key STRANGERS = new Key(null, 0, false);

  private long now;
  private @Nullable InetSocketAddress address;
  private boolean proven;
  private Key key = STRANGERS;
  private long sender;
  private boolean isMember;

  /**
   * Sets the origin to a datagram with this sender address. {@code member} is the member at this
   * address, or {@code null}.
   */
  public void datagram(long at, InetSocketAddress from, long handle, @Nullable Peer member) {
    now = at;
    sender = handle;
    address = from;
    proven = false;
    key = member == null ? STRANGERS : unprovenKey(from);
    isMember = member != null && member.isActive();
  }

  /**
   * Sets the origin to a member's frame on a stream. {@code end} is the address at the other end,
   * or {@code null} if it is not known.
   */
  public void frame(long at, @Nullable InetSocketAddress end, long handle) {
    now = at;
    sender = handle;
    address = end;
    proven = end != null;
    key = end == null ? STRANGERS : new Key(end.getAddress(), 0, true);
    isMember = true; // a seed, or a member with a watch link
  }

  /**
   * Marks the origin as proven, because the datagram contains a nonce that only a node at its
   * sender address can know.
   */
  public void markProven() {
    InetSocketAddress from = address;
    if (from != null) {
      proven = true;
      key = new Key(from.getAddress(), from.getPort(), true);
    }
  }

  /**
   * Returns whether {@code named} is a loopback address that came from another machine. It then
   * means a process on that machine.
   */
  public boolean isLoopbackOfOtherMachine(InetSocketAddress named, Peer self) {
    InetSocketAddress from = address;
    return named.getAddress().isLoopbackAddress()
        && from != null
        && !from.getAddress().isLoopbackAddress()
        && !from.getAddress().equals(self.address().getAddress());
  }

  /** Returns whether the packet comes from an active member other than the one with this handle. */
  public boolean isOtherThan(long handle) {
    return isMember && sender != handle;
  }

  /**
   * Returns whether the packet seems to come from a member at another address than {@code subject}.
   */
  public boolean isMemberAtOtherAddress(InetSocketAddress subject) {
    return !key.equals(STRANGERS) && !subject.equals(address);
  }

  /** The handle of the sender, as the packet gives it. */
  long sender() {
    return sender;
  }

  /** The time at which the packet came. */
  public long now() {
    return now;
  }

  /** The sender's address if it is proven, otherwise {@code null}. */
  @Nullable
  public InetSocketAddress proven() {
    return proven ? address : null;
  }

  public Key key() {
    return key;
  }

  /** Returns the key for datagrams that claim to come from the member at this address. */
  public static Key unprovenKey(InetSocketAddress member) {
    return new Key(member.getAddress(), member.getPort(), false);
  }
}
