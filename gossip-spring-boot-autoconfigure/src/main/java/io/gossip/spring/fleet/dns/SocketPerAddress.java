package io.gossip.spring.fleet.dns;

import io.gossip.spring.fleet.server.ServerThread;
import io.netty.channel.Channel;
import io.netty.channel.ChannelOption;
import io.netty.channel.socket.nio.NioDatagramChannel;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.net.StandardSocketOptions;
import java.nio.channels.DatagramChannel;
import java.nio.channels.UnsupportedAddressTypeException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps a UDP socket at each address of this machine, beside the one that listens at all. That one
 * answers from the address that the kernel chooses, and a client drops an answer from another
 * address than it has asked. For the thread of the server only.
 */
final class SocketPerAddress {

  private static final int MAX_SOCKETS = 64;
  private static final int SECONDS_BETWEEN_LOOKS = 3;
  private static final Logger log = LoggerFactory.getLogger(SocketPerAddress.class);

  private final Channel everywhere;
  private final Consumer<Channel> setUp;
  private final Supplier<List<InetAddress>> addresses;
  private final Map<InetAddress, Channel> sockets = new HashMap<>();
  private int seconds;

  SocketPerAddress(
      Channel everywhere, Consumer<Channel> setUp, Supplier<List<InetAddress>> addresses) {
    this.everywhere = everywhere;
    this.setUp = setUp;
    this.addresses = addresses;
  }

  static List<InetAddress> ofThisMachine() {
    try {
      return NetworkInterface.networkInterfaces()
          .flatMap(NetworkInterface::inetAddresses)
          .filter(address -> !address.isLinkLocalAddress())
          .limit(MAX_SOCKETS)
          .toList();
    } catch (SocketException e) {
      log.debug("The addresses of this machine are not known", e);
      return List.of();
    }
  }

  /** Addresses come and go, such as one that moves between two hosts. */
  void followOn(ServerThread thread) {
    thread.loop().execute(this::follow);
    thread.eachSecond(() -> {
      if (++seconds % SECONDS_BETWEEN_LOOKS == 0) {
        follow();
      }
    });
  }

  @SuppressWarnings("FutureReturnValueIgnored") // nothing follows the close
  private void follow() {
    List<InetAddress> present = addresses.get();
    sockets.forEach((address, socket) -> {
      if (!present.contains(address)) {
        socket.close();
      }
    });
    sockets.values().removeIf(socket -> !socket.isOpen());
    present.stream().filter(address -> !sockets.containsKey(address)).forEach(this::open);
  }

  @SuppressWarnings("FutureReturnValueIgnored") // a socket that cannot be registered is closed
  private void open(InetAddress address) {
    int port = ((InetSocketAddress) everywhere.localAddress()).getPort();
    everywhere.config().setOption(ChannelOption.SO_REUSEADDR, true); // or the port counts as in use
    try {
      Channel socket = new NioDatagramChannel(bound(new InetSocketAddress(address, port)));
      sockets.put(address, socket);
      setUp.accept(socket);
      everywhere.eventLoop().register(socket);
    } catch (IOException | UnsupportedAddressTypeException e) {
      log.debug("Queries to {} may be answered from another address", address, e);
    } finally {
      everywhere.config().setOption(ChannelOption.SO_REUSEADDR, false);
    }
  }

  private static DatagramChannel bound(InetSocketAddress address) throws IOException {
    DatagramChannel socket = DatagramChannel.open();
    try {
      return socket
          .setOption(StandardSocketOptions.SO_REUSEADDR, true)
          .bind(address)
          .setOption(StandardSocketOptions.SO_REUSEADDR, false);
    } catch (IOException | RuntimeException e) {
      socket.close();
      throw e;
    }
  }
}
