package io.gossip.internal.run;

import io.gossip.internal.address.AddressChooser;
import io.gossip.internal.address.AddressMonitor;
import io.gossip.internal.address.AdvertisedAddress;
import io.gossip.internal.address.LocalPorts;
import io.gossip.internal.address.SeedResolver;
import io.gossip.internal.delivery.EventDispatcher;
import io.gossip.internal.io.EngineFaults;
import io.gossip.internal.io.RunIo;
import io.gossip.internal.io.Sockets;
import io.gossip.internal.io.StreamLimits;
import io.gossip.internal.io.Transport;
import io.gossip.membership.Member;
import io.gossip.membership.Membership;
import io.gossip.membership.NodeId;
import io.gossip.netty.AddressPreference;
import io.gossip.netty.Encryption;
import io.gossip.netty.Protection;
import io.gossip.netty.ShellStartException;
import io.gossip.netty.ShellStats;
import io.gossip.netty.Tls;
import io.gossip.netty.TransportType;
import io.gossip.sim.QuietExtensions;
import io.gossip.swim.SwimConfig;
import io.gossip.swim.SwimStats;
import io.gossip.swim.engine.Swim;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandler;
import io.netty.channel.DefaultChannelId;
import io.netty.channel.embedded.EmbeddedChannel;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.net.UnknownHostException;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A complete node without sockets and without a thread of its own. The caller opens streams to it
 * and sends bytes on them. The bytes pass through the real handlers to the real state machine.
 */
public final class EmbeddedShell {

  private static final InetSocketAddress SELF = address(1);
  private static final InetSocketAddress OTHER = address(2);

  private final EmbeddedChannel server = new EmbeddedChannel();
  private final EmbeddedChannel datagrams = new EmbeddedChannel();
  private final ShellStats stats = new ShellStats();
  private final EventDispatcher dispatcher;
  private final NodeDriver driver;
  private final Membership initialView;

  /** Starts the node, alone and without seeds. */
  public EmbeddedShell(String cluster, @Nullable Encryption encryption, @Nullable Tls tls)
      throws ShellStartException {
    RunSettings settings =
        new RunSettings(
            new NodeId("self"),
            1_767_225_600_000L,
            "",
            Map.of(),
            SwimConfig.lan().toBuilder().cluster(cluster).build(),
            List.of(),
            null,
            0,
            1,
            AddressPreference.automatic(),
            TransportType.NIO);
    Member self = settings.self(SELF);
    dispatcher =
        new EventDispatcher("fuzz", 1, stats, new Membership(0, 0, self, List.of(), List.of()));
    SeedResolver resolver = new SeedResolver("fuzz-resolver", stats, LocalPorts.NONE);
    driver =
        new NodeDriver(
            settings,
            new AddressMonitor(
                settings.id(),
                new AddressChooser(settings.address(), resolver),
                new AdvertisedAddress(SELF.getAddress(), "given", false),
                SELF.getPort()),
            new RunIo(
                Transport.of(TransportType.NIO),
                server.eventLoop(),
                new EngineFaults(stats),
                resolver,
                StreamLimits.DEFAULT),
            new Sockets(server, datagrams),
            new NodeParts(
                dispatcher,
                new Protection(List.of(), encryption, tls, null, null),
                stats,
                List.of(
                    new AddOn() {
                      @Override
                      public void extend(Swim engine) {
                        QuietExtensions.addTo(engine);
                      }
                    })),
            null);
    driver.begin();
    initialView = dispatcher.view();
  }

  /** Opens a stream to the node. */
  public Stream open() {
    Stream stream = new Stream();
    server.writeInbound(stream.channel);
    return stream;
  }

  /** Returns the number of frames that have reached the state machine. */
  public long framesReceived() {
    return driver.swimStats().count(SwimStats.Counter.FRAMES_RECEIVED);
  }

  /** Returns the number of exceptions in the state machine that the node has caught. */
  public long caughtExceptions() {
    return stats.count(ShellStats.Counter.ENGINE_FAULTS)
        + (driver.faults().breakdown.cause() == null ? 0 : 1);
  }

  /** Returns whether the view still has the same members as at the start. */
  public boolean isUnchanged() {
    return dispatcher.view().members().equals(initialView.members());
  }

  /** The caller's end of a stream to the node. */
  public final class Stream {

    private final OtherEnd channel = new OtherEnd();

    private Stream() {}

    /**
     * Sends bytes in pieces of {@code pieceLength} bytes.
     *
     * @return whether the stream is still open
     */
    public boolean send(byte[] bytes, int pieceLength) {
      for (int at = 0; at < bytes.length && channel.isOpen(); at += pieceLength) {
        ByteBuf piece = Unpooled.copiedBuffer(bytes, at, Math.min(pieceLength, bytes.length - at));
        channel.writeInbound(piece);
        server.runPendingTasks();
      }
      return channel.isOpen();
    }

    /** Returns the bytes that have come back since the last call. */
    public byte[] received() {
      ByteBuf all = Unpooled.buffer();
      for (ByteBuf piece = channel.readOutbound(); piece != null; piece = channel.readOutbound()) {
        all.writeBytes(piece);
        piece.release();
      }
      return ByteBufUtil.getBytes(all);
    }

    /** Closes the stream. Throws the exception that a handler has left in the channel, if any. */
    public void close() {
      channel.close();
      server.runPendingTasks();
      channel.checkException();
      received();
    }
  }

  /** A channel that has addresses, and that the node registers itself. */
  private static final class OtherEnd extends EmbeddedChannel {

    OtherEnd() {
      super(DefaultChannelId.newInstance(), false, false, new ChannelHandler[0]);
    }

    @Override
    protected SocketAddress localAddress0() {
      return SELF;
    }

    @Override
    protected SocketAddress remoteAddress0() {
      return OTHER;
    }
  }

  private static InetSocketAddress address(int host) {
    try {
      return new InetSocketAddress(
          InetAddress.getByAddress(new byte[] {10, 0, 0, (byte) host}), 7946);
    } catch (UnknownHostException e) {
      throw new IllegalStateException("four bytes are always a valid address", e);
    }
  }
}
