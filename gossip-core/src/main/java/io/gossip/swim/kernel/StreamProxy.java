package io.gossip.swim.kernel;

import io.gossip.swim.Output;
import io.gossip.swim.view.MembershipList;
import io.gossip.swim.view.Peer;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import org.jspecify.annotations.Nullable;

/**
 * A proxy on this machine between this node's streams and the other members, such as the sidecar of
 * a service mesh. It accepts connections to any address, even to hosts that are gone. So only an
 * answer of the member itself says something about the member.
 *
 * <p>The proxy is recognised by the streams that it forwards to this node: they come from this
 * machine, though the members that use them run on other machines. A sidecar handles the streams of
 * both directions, unless it is configured otherwise.
 */
public final class StreamProxy {

  private final MembershipList list;
  private final Output output;
  private @Nullable InetAddress address;

  public StreamProxy(MembershipList list, Output output) {
    this.list = list;
    this.output = output;
  }

  /**
   * Records that a member has sent a frame on a stream that this node accepted from this address.
   */
  public void heard(Peer member, InetSocketAddress from) {
    InetAddress own = list.self().address().getAddress();
    InetAddress source = from.getAddress();
    InetAddress machine = member.address().getAddress();
    if (!machine.equals(own) && !output.isOnThisMachine(machine)) {
      address = source.isLoopbackAddress() || source.equals(own) ? source : null;
    }
  }

  /** Returns whether there is a proxy, as far as the latest stream shows. */
  public boolean isThere() {
    return address != null;
  }

  /**
   * Returns the address from which the proxy forwards streams; {@code null} if there is no proxy.
   */
  @Nullable
  public InetAddress address() {
    return address;
  }
}
