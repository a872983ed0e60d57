package io.gossip.internal.io;

import io.gossip.netty.ShellStartException;
import io.gossip.netty.ShellStats;
import io.gossip.netty.TransportType;
import io.netty.bootstrap.Bootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFactory;
import io.netty.channel.EventLoop;
import io.netty.channel.IoHandlerFactory;
import io.netty.channel.ServerChannel;
import io.netty.channel.epoll.Epoll;
import io.netty.channel.epoll.EpollChannelOption;
import io.netty.channel.epoll.EpollDatagramChannel;
import io.netty.channel.epoll.EpollIoHandler;
import io.netty.channel.epoll.EpollServerSocketChannel;
import io.netty.channel.epoll.EpollSocketChannel;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.DatagramChannel;
import io.netty.channel.socket.nio.NioDatagramChannel;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.netty.util.ReferenceCounted;
import java.io.File;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/** The I/O implementation: an event loop, and the kinds of sockets that run on it. */
public record Transport(
    String name,
    IoHandlerFactory handlers,
    ChannelFactory<ServerChannel> servers,
    ChannelFactory<Channel> streams,
    ChannelFactory<DatagramChannel> datagrams,
    SocketErrors errors) {

  /** The libraries in netty-transport-native-epoll, one for each architecture. */
  private static final List<String> LIBRARIES =
      Stream.of("x86_64", "aarch_64", "riscv64", "loongarch_64")
          .map(machine -> "META-INF/native/libnetty_transport_native_epoll_" + machine + ".so")
          .toList();

  public static Transport of(TransportType type) throws ShellStartException {
    if (type == TransportType.NIO
        || (type == TransportType.AUTO
            && !(mayLoadLibrary() && hasLibrary() && Epoll.isAvailable()))) {
      return new Transport(
          "nio",
          NioIoHandler.newFactory(),
          NioServerSocketChannel::new,
          NioSocketChannel::new,
          NioDatagramChannel::new,
          SocketErrors.NIO);
    }
    if (!Epoll.isAvailable()) {
      throw ShellStartException.because(
          "transport EPOLL is not available here: it needs Linux and netty-transport-native-epoll",
          Epoll.unavailabilityCause());
    }
    return new Transport(
        "epoll",
        EpollIoHandler.newFactory(),
        EpollServerSocketChannel::new,
        EpollSocketChannel::new,
        EpollDatagramChannel::new,
        SocketErrors.EPOLL);
  }

  /** Returns whether the JVM lets Netty load native code without a warning. */
  private static boolean mayLoadLibrary() {
    return ReferenceCounted.class.getModule().isNativeAccessEnabled()
        && Epoll.class.getModule().isNativeAccessEnabled();
  }

  /**
   * Returns whether there may be a native library, in a jar or on the library path. Without this
   * question, each start would take 30 ms to find out that there is none.
   */
  private static boolean hasLibrary() {
    ClassLoader loader = Epoll.class.getClassLoader();
    boolean isRelocated = !Epoll.class.getName().startsWith(String.join(".", "io", "netty", ""));
    return isRelocated // its libraries may have any name
        || LIBRARIES.stream().anyMatch(library -> loader.getResource(library) != null)
        || isOnLibraryPath();
  }

  private static boolean isOnLibraryPath() {
    String path = System.getProperty("java.library.path", "");
    return Stream.of(path.split(File.pathSeparator))
        .map(folder -> new File(folder).list())
        .filter(Objects::nonNull)
        .flatMap(Stream::of)
        .anyMatch(name -> name.startsWith("libnetty_transport_native_epoll"));
  }

  /**
   * Reads several datagrams in one call, where this is possible; in a flood, each datagram would
   * need a call of its own. Datagrams above {@code largest} are then cut off.
   */
  Bootstrap withBatchedReads(Bootstrap datagrams, int largest) {
    return name.equals("epoll")
        ? datagrams.option(EpollChannelOption.MAX_DATAGRAM_PAYLOAD_SIZE, largest)
        : datagrams;
  }

  /** Creates an event loop for sockets that belong to no running node. */
  public EventLoop newLoop(String threadName) {
    return new NodeLoop(threadName, handlers, new EngineFaults(new ShellStats()), () -> {});
  }
}
