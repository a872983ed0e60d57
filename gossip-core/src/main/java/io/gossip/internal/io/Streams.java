package io.gossip.internal.io;

import io.gossip.crypto.FrameCipher;
import io.gossip.crypto.Keyring;
import io.gossip.membership.AddressText;
import io.gossip.membership.NodeId;
import io.gossip.netty.IpAddresses;
import io.gossip.netty.Protection;
import io.gossip.netty.Refusals;
import io.gossip.netty.ShellStats;
import io.gossip.netty.StreamTls;
import io.gossip.swim.Phrases;
import io.gossip.swim.StreamEnd;
import io.gossip.wire.Limits;
import io.netty.bootstrap.Bootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.ChannelPipeline;
import io.netty.channel.EventLoop;
import io.netty.channel.WriteBufferWaterMark;
import io.netty.handler.codec.LengthFieldBasedFrameDecoder;
import io.netty.handler.codec.LengthFieldPrepender;
import io.netty.handler.flow.FlowControlHandler;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.nio.ByteBuffer;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The streams of one node. Those that it opened have positive numbers, chosen by the state machine;
 * those that it accepted have negative ones. For the event loop only.
 */
public final class Streams {

  private static final Logger log = LoggerFactory.getLogger(Streams.class);

  /** Explains why a stream may come from this machine where only other networks are allowed. */
  private static final String FROM_SIDECAR =
      "as happens behind a service mesh, which forwards the streams of all members. "
          + Phrases.EXCLUDE_FROM_MESH;

  private final EventLoop loop;
  private final Transport transport;
  private final Breakdown breakdown;
  private final SocketShortage shortage;
  private final StreamLimits limits;
  private final ShellStats stats;
  private final NetworkInput receiver;
  private final Protection protection;
  private final String cluster;
  private final SecureRandom random;

  private final Map<Long, StreamHandler> active = new LinkedHashMap<>(); // for the state machine
  private final StreamAdmission admission;

  /** Accepted streams that have brought no frame and shown no key yet, the oldest first. */
  private final Map<Long, Channel> unproven = new LinkedHashMap<>();

  /** What frees the place of each accepted stream when it closes. */
  private final Map<Channel, ChannelFutureListener> releases = new HashMap<>();

  private BulkStreams.Taker bulkTaker = greeting -> null;
  private long lastAccepted;

  public Streams(
      RunIo io,
      SocketShortage shortage,
      ShellStats stats,
      NetworkInput receiver,
      Protection protection,
      String cluster,
      SecureRandom random) {
    this.loop = io.loop();
    this.transport = io.transport();
    this.breakdown = io.faults().breakdown;
    this.shortage = shortage;
    this.limits = io.limits();
    this.stats = stats;
    this.receiver = receiver;
    this.protection = protection;
    this.cluster = cluster;
    this.random = random;
    this.admission = new StreamAdmission(limits);
  }

  public void connect(long id, InetSocketAddress to) {
    stats.add(ShellStats.Counter.STREAMS_OPENED);
    StreamHandler handler = new StreamHandler(this, id, null, limits);
    active.put(id, handler);
    long began = System.nanoTime();
    ChannelFuture connecting =
        new Bootstrap()
            .group(loop)
            .channelFactory(transport.streams())
            .disableResolver()
            .option(ChannelOption.CONNECT_TIMEOUT_MILLIS, (int) StreamLimits.CONNECT.toMillis())
            .handler(pipeline(handler, true, protection.seals() ? encryption(true) : null))
            .connect(to);
    if (connecting.isDone() && !connecting.channel().isRegistered()) {
      // Without a socket there is no loop either: Netty's global thread would call a listener.
      if (!breakdown.beginIfFatal(connecting.cause())) {
        shortage.add(connecting.cause());
        ended(handler, StreamEnd.FAILED);
      }
      return;
    }
    connecting.addListener(done -> {
      try {
        connectEnded(handler, to, done.cause(), began);
      } catch (Throwable e) { // Netty would only log it, and the stream would never end
        receiver.faults().add(e);
      }
    });
  }

  private void connectEnded(
      StreamHandler handler, InetSocketAddress to, @Nullable Throwable failure, long began) {
    if (failure == null) {
      if (protection.seals() && active.containsKey(handler.id())) {
        receiver.reached(handler.id()); // it opens only when both ends have shown their keys
      }
    } else if (!breakdown.beginIfFatal(failure)) {
      log.debug("Cannot open a stream to {}", AddressText.of(to), failure);
      Duration waited = Duration.ofNanos(System.nanoTime() - began);
      boolean isRefused = transport.errors().isRefused(failure, waited);
      ended(handler, isRefused ? StreamEnd.REFUSED : StreamEnd.FAILED);
    }
  }

  /** Accepts a stream of another process, or closes it at once if there are too many. */
  void accept(Channel channel) {
    InetSocketAddress from =
        channel.remoteAddress() instanceof InetSocketAddress remote
            ? IpAddresses.plain(remote)
            : null;
    if (from != null && !protection.allows(from.getAddress())) {
      protection
          .refusals()
          .add(
              from.getAddress(),
              Refusals.Reason.ADDRESS,
              from.getAddress().isLoopbackAddress() ? FROM_SIDECAR : "");
      channel.unsafe().closeForcibly();
      return;
    }
    if (admission.isFull()) {
      makeRoom();
    }
    if (from == null || !admission.admit(from.getAddress(), isOnThisMachine(channel, from))) {
      stats.add(ShellStats.Counter.STREAMS_REFUSED);
      resetOnClose(channel);
      channel.unsafe().closeForcibly();
      return;
    }
    stats.add(ShellStats.Counter.STREAMS_ACCEPTED);

    StreamHandler handler = new StreamHandler(this, --lastAccepted, from, limits);
    unproven.put(handler.id(), channel);
    ChannelFutureListener release = closed -> release(channel, handler.id(), from);
    releases.put(channel, release);
    channel.closeFuture().addListener(release);
    channel.pipeline().addLast(pipeline(handler, false, encryption(false)));
    loop.register(channel)
        .addListener(done -> {
          if (!done.isSuccess()) {
            log.debug("Cannot accept the stream from {}", AddressText.of(from), done.cause());
            channel.unsafe().closeForcibly();
          }
        });
  }

  private void release(Channel channel, long id, InetSocketAddress from) {
    ChannelFutureListener listener = releases.remove(channel);
    if (listener != null) {
      channel.closeFuture().removeListener(listener);
      admission.release(from.getAddress());
      unproven.remove(id);
    }
  }

  /** Sets who gets the streams that begin with a greeting. */
  public void passBulkStreamsTo(BulkStreams.Taker taker) {
    bulkTaker = taker;
  }

  /** Moves an accepted stream to the loop of {@link BulkStreams}, or closes it. */
  void handOver(
      StreamHandler stream, Channel channel, InetSocketAddress from, ByteBuffer greeting) {
    ended(stream, StreamEnd.CLOSED);
    BulkStreams taker = bulkTaker.take(greeting);
    if (taker == null) {
      channel.close();
      return;
    }
    channel.config().setAutoRead(false);
    channel
        .deregister()
        .addListener(done -> {
          if (channel.isOpen()) {
            release(channel, stream.id(), from);
            channel.pipeline().remove(FlowControlHandler.class);
            channel.pipeline().remove(stream);
            taker.adopt(channel, from.getAddress(), greeting);
          }
        });
  }

  private static boolean isOnThisMachine(Channel channel, InetSocketAddress from) {
    return from.getAddress().isLoopbackAddress()
        || (channel.localAddress() instanceof InetSocketAddress own
            && IpAddresses.plain(own).getAddress().equals(from.getAddress()));
  }

  /**
   * Closes the oldest stream that has proven nothing, so that silent streams do not keep others
   * out.
   */
  private void makeRoom() {
    Iterator<Channel> oldest = unproven.values().iterator();
    if (oldest.hasNext()) {
      Channel channel = oldest.next();
      oldest.remove();
      stats.add(ShellStats.Counter.STREAMS_REFUSED);
      resetOnClose(channel);
      channel.close(); // takes effect at once, on the channel's own event loop
    }
  }

  /**
   * Makes the close a reset. A stream that is closed for lack of room gets a reset; a stream that
   * was read and refused is closed in good order. So the other end does not mistake a busy node for
   * one with other keys.
   */
  private static void resetOnClose(Channel channel) {
    channel.config().setOption(ChannelOption.SO_LINGER, 0);
  }

  public void write(long id, ByteBuffer frame) {
    if (frame.remaining() > Limits.FRAME_BYTES) {
      throw new IllegalArgumentException(
          "a frame must have at most "
              + Limits.FRAME_BYTES
              + " bytes, but has "
              + frame.remaining());
    }
    StreamHandler handler = active.get(id);
    if (handler != null) {
      handler.write(frame);
    }
  }

  /**
   * Returns the address at the other end of the stream; {@code null} if there is no such stream.
   */
  public @Nullable InetSocketAddress otherEnd(long id) {
    StreamHandler handler = active.get(id);
    return handler == null ? null : handler.otherEnd();
  }

  /** Returns whether the certificate of the stream allows its other end to join with this id. */
  public boolean permits(long id, NodeId name) {
    StreamTls tls = StreamTls.of(protection);
    StreamHandler handler = active.get(id);
    return tls == null || handler == null || handler.isPermitted(tls, name);
  }

  /** Allows the stream to be silent for any length of time from now on. */
  public void keep(long id) {
    StreamHandler handler = active.get(id);
    if (handler != null) {
      handler.keep();
    }
  }

  /** Closes a stream that the state machine has forgotten, and reports nothing more about it. */
  public void close(long id) {
    StreamHandler handler = active.remove(id);
    if (handler != null) {
      handler.finish();
    }
  }

  public void closeAll() {
    List<StreamHandler> open = List.copyOf(active.values());
    active.clear();
    open.forEach(StreamHandler::abort);
  }

  // Called by the handlers

  void opened(StreamHandler stream) {
    InetSocketAddress from = stream.from();
    if (from != null) {
      if (protection.refusesPlain()) {
        unproven.remove(stream.id()); // it has shown a key
      }
      active.put(stream.id(), stream);
    } else if (active.containsKey(stream.id())) {
      receiver.connected(stream.id());
    }
  }

  void received(StreamHandler stream, ByteBuffer frame) {
    unproven.remove(stream.id());
    if (active.containsKey(stream.id())) {
      receiver.received(stream.id(), frame);
    }
  }

  void ended(StreamHandler stream, StreamEnd end) {
    if (active.remove(stream.id()) != null) {
      receiver.closed(stream.id(), end);
    }
  }

  /** Adds a refusal for a stream that brings more frames than it may. */
  void tooFast(SocketAddress other) {
    protection
        .refusals()
        .add(((InetSocketAddress) other).getAddress(), Refusals.Reason.RATE, "on a stream");
  }

  /**
   * Ends the whole run of the node if a stream has failed for lack of memory, and returns whether
   * so. Other errors end only the stream, because a stranger's bytes may have caused them.
   */
  boolean endsRun(Throwable cause) {
    return (cause instanceof OutOfMemoryError || cause.getCause() instanceof OutOfMemoryError)
        && breakdown.beginIfFatal(cause);
  }

  void count(ShellStats.Counter counter) {
    stats.add(counter);
  }

  /** Returns the handler that encrypts a stream; {@code null} if there are no keys. */
  private @Nullable SealedStream encryption(boolean initiator) {
    Keyring ring = protection.keyring();
    if (ring == null) {
      return null;
    }
    FrameCipher cipher =
        initiator
            ? FrameCipher.initiator(ring, cluster, random)
            : FrameCipher.acceptor(ring, cluster, random);
    return new SealedStream(protection, cipher, initiator, limits.firstFrame().toNanos());
  }

  private ChannelHandler pipeline(
      StreamHandler handler, boolean initiator, @Nullable SealedStream encryption) {
    return new ChannelInitializer<>() {
      @Override
      protected void initChannel(Channel channel) {
        channel
            .config()
            .setWriteBufferWaterMark(
                new WriteBufferWaterMark(
                    StreamLimits.PENDING_BYTES / 2, StreamLimits.PENDING_BYTES));
        channel.config().setAllocator(Buffers.SMALL_POOL);
        addFraming(channel, encryption != null);
        addNotices(channel.pipeline(), handler);
        addProtection(channel, initiator, encryption);
        // Passes on the frames of one read only as long as the other end reads the answers.
        channel.pipeline().addLast(new FlowControlHandler(), handler);
      }
    };
  }

  /** Gives frames, keys and TLS to a stream that another loop opens. For any thread. */
  void prepareOutgoing(Channel channel) {
    addFraming(channel, protection.seals());
    addProtection(channel, true, protection.seals() ? encryption(true) : null);
  }

  private static void addFraming(Channel channel, boolean isSealed) {
    channel.config().setOption(ChannelOption.TCP_NODELAY, true);
    channel.config().setRecvByteBufAllocator(new ReadSize());
    int longest = Limits.FRAME_BYTES + (isSealed ? FrameCipher.OVERHEAD : 0);
    channel
        .pipeline()
        .addLast(
            new LengthFieldPrepender(Integer.BYTES),
            new LengthFieldBasedFrameDecoder(
                Integer.BYTES + longest, 0, Integer.BYTES, 0, Integer.BYTES));
  }

  private void addProtection(
      Channel channel, boolean initiator, @Nullable SealedStream encryption) {
    if (encryption != null) {
      channel.pipeline().addLast(encryption);
    }
    StreamTls tls = StreamTls.of(protection);
    if (tls != null) {
      tls.addTo(channel, initiator, protection, limits.firstFrame().toMillis());
    }
  }

  private void addNotices(ChannelPipeline pipeline, StreamHandler stream) {
    InetSocketAddress from = stream.from();
    if (from == null) {
      pipeline.addLast(
          new NoticeReceiver(
              protection, cluster, reason -> receiver.declined(stream.id(), reason)));
    } else if (!protection.refusesPlain()) {
      pipeline.addLast(
          new NoticeSender(protection, cluster, from.getAddress(), receiver.swimStats()));
    }
  }
}
