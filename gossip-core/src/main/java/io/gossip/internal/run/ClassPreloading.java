package io.gossip.internal.run;

import io.gossip.internal.address.LocalPorts;
import io.gossip.internal.address.SeedResolver;
import io.gossip.internal.delivery.EventDispatcher;
import io.gossip.internal.io.EngineFaults;
import io.gossip.internal.io.NettyInWar;
import io.gossip.internal.io.RunIo;
import io.gossip.internal.io.StreamLimits;
import io.gossip.internal.io.Transport;
import io.gossip.membership.Member;
import io.gossip.membership.Membership;
import io.gossip.membership.NodeId;
import io.gossip.netty.AddressPreference;
import io.gossip.netty.Protection;
import io.gossip.netty.ShellStartException;
import io.gossip.netty.ShellStats;
import io.gossip.netty.TransportType;
import io.gossip.swim.SwimConfig;
import io.netty.channel.EventLoop;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Loads the classes that a node needs before it starts, so that the start takes less time. Netty's
 * classes take half of the time of a first start.
 */
public final class ClassPreloading {

  private static final String NAME = "gossip-preloading";
  private static final Logger log = LoggerFactory.getLogger(ClassPreloading.class);

  private ClassPreloading() {}

  /** Creates a node with sockets on loopback, which sends nothing, and closes it. */
  public static void load(TransportType type) {
    NettyInWar.prepare();
    InetAddress loopback = InetAddress.getLoopbackAddress();
    RunSettings settings =
        new RunSettings(
            new NodeId(NAME),
            1,
            "",
            Map.of(),
            SwimConfig.lan(),
            List.of(),
            loopback,
            0,
            1,
            AddressPreference.automatic(),
            type);
    Member self = settings.self(new InetSocketAddress(loopback, 0));
    Membership view = new Membership(0, 0, self, List.of(self), List.of());
    ShellStats stats = new ShellStats();
    NodeParts parts =
        new NodeParts(
            new EventDispatcher(NAME, 1, stats, view),
            new Protection(List.of(), null, null, null, null),
            stats,
            List.of());
    SeedResolver resolver = new SeedResolver(NAME, stats, new LocalPorts(0, 1));
    try {
      Transport transport = Transport.of(type);
      EventLoop loop = transport.newLoop(NAME);
      try {
        EngineFaults faults = new EngineFaults(stats);
        RunIo io = new RunIo(transport, loop, faults, resolver, StreamLimits.DEFAULT);
        Shell shell =
            new Shell(settings, io, parts, new Recovery(settings.id(), faults.breakdown, null));
        shell.sockets.datagrams().close();
        shell.sockets.streams().close();
      } finally {
        loop.shutdownGracefully(0, 2, TimeUnit.SECONDS);
      }
    } catch (ShellStartException | RuntimeException e) {
      log.debug("Cannot load the classes of a gossip node early; its start reports the cause", e);
    } finally {
      resolver.close();
    }
  }
}
