package io.gossip.internal.io;

import io.gossip.internal.address.AddressMonitor;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelOption;
import java.net.InetSocketAddress;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The UDP socket that sends the datagrams. On a machine with several addresses, the kernel chooses
 * the one to send from, and members drop datagrams that do not come from the announced address.
 * There a second socket is bound to the announced address, beside the one that listens on all
 * addresses. For the event loop only.
 */
public final class SourceSocket {

  private static final Logger log = LoggerFactory.getLogger(SourceSocket.class);

  private final Channel everywhere;
  private final AddressMonitor address;
  private final Function<InetSocketAddress, ChannelFuture> binding;
  private final Supplier<ChannelHandler> handlers;
  private @Nullable Channel bound;
  private boolean lacksSocket;

  /**
   * Sends from the existing socket until {@link #follow} is called.
   *
   * @param address the address that is announced
   * @param binding opens another socket at an address
   * @param handlers create the handler for datagrams that arrive there
   */
  public SourceSocket(
      Channel everywhere,
      AddressMonitor address,
      Function<InetSocketAddress, ChannelFuture> binding,
      Supplier<ChannelHandler> handlers) {
    this.everywhere = everywhere;
    this.address = address;
    this.binding = binding;
    this.handlers = handlers;
  }

  public Channel channel() {
    Channel own = bound;
    return own != null && own.isActive() ? own : everywhere;
  }

  /** Sends from the address that is announced now. */
  public void follow() {
    close();
    lacksSocket = false;
    if (!(everywhere.localAddress() instanceof InetSocketAddress listening)
        || !listening.getAddress().isAnyLocalAddress()
        || !address.isOneOfSeveral()) {
      return;
    }
    InetSocketAddress source =
        new InetSocketAddress(address.address().getAddress(), listening.getPort());
    share(everywhere, true); // otherwise the port counts as in use
    ChannelFuture opening = binding.apply(source);
    if (!opening.channel().isRegistered()) { // it has no loop, so no listener would run on ours
      share(everywhere, false);
      lacksSocket = true;
      return;
    }
    bound = opening.channel();
    opening.addListener(done -> {
      share(everywhere, false);
      if (done.isSuccess()) {
        share(opening.channel(), false);
        opening.channel().pipeline().addLast(handlers.get());
        opening.channel().config().setAutoRead(true);
      } else {
        log.debug(
            "Cannot bind to the announced address; datagrams may leave from another one",
            done.cause());
      }
    });
  }

  /** Opens the second socket if it could not be created before. */
  public void retry() {
    if (lacksSocket) {
      follow();
    }
  }

  public void close() {
    Channel own = bound;
    bound = null;
    if (own != null) {
      own.flush();
      own.close();
    }
  }

  private static void share(Channel channel, boolean shared) {
    if (channel.isOpen()) {
      channel.config().setOption(ChannelOption.SO_REUSEADDR, shared);
    }
  }
}
