package io.gossip.internal.io;

import io.gossip.netty.ShellStats;
import io.netty.bootstrap.Bootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.handler.codec.TooLongFrameException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Streams for much data, on an event loop of their own, so that they never delay membership. They
 * have the port, keys and TLS of all {@link Streams}. For their loop only, unless a comment says
 * otherwise.
 *
 * <p>The first frame of such a stream is a <em>greeting</em>. The end that has accepted the stream
 * then moves it to this loop, and the other end waits for its answer.
 */
public final class BulkStreams {

  /** {@code GM}, with which a greeting begins. */
  static final short MAGIC = 0x474D;

  private static final int MOST_OPEN = 1_024;

  /** A new attempt finds the end of a cut sooner than the kernel's third one. */
  private static final int CONNECT_MILLIS = 1_500;

  private static final Logger log = LoggerFactory.getLogger(BulkStreams.class);

  /**
   * The receiver of what happens on the streams. It is never called during one of its own calls.
   */
  public interface Input {
    /**
     * Handles a frame, or the greeting of a new stream. The buffer is valid during the call only.
     */
    void received(long stream, ByteBuffer frame);

    /** Notes that bytes have arrived, and have completed no frame. */
    void receiving(long stream);

    void closed(long stream);

    /** Is called after inputs, and when more can be written. What it writes is sent afterwards. */
    void proceed();
  }

  /** Decides about streams that begin with a greeting, on the loop of membership. */
  public interface Taker {
    /** Returns where the stream goes; {@code null} to close it. */
    @Nullable BulkStreams take(ByteBuffer greeting);
  }

  private final RunIo io;
  private final Streams shared;
  private final int mostFrameBytes;
  private final Input input;
  private final NodeLoop loop;
  private final Map<Long, BulkStream> open = new HashMap<>();
  private final Set<BulkStream> written = new LinkedHashSet<>();
  private final AtomicBoolean isProceedDue = new AtomicBoolean();
  private long lastAccepted;
  private long proceededInTurn = -1;

  /**
   * Creates the loop, whose thread starts with its first task. An error on either loop ends the
   * whole run.
   */
  public BulkStreams(String threadName, RunIo io, Streams shared, int mostFrameBytes, Input input) {
    this.io = io;
    this.shared = shared;
    this.mostFrameBytes = mostFrameBytes;
    this.input = input;
    this.loop = new NodeLoop(threadName, io.transport().handlers(), io.faults(), () -> {});
  }

  /** Runs a task on the loop again and again. For any thread. */
  public void repeat(Runnable task, long nanos) {
    loop.scheduleWithFixedDelay(task, nanos, nanos, TimeUnit.NANOSECONDS);
  }

  /** Has {@link Input#proceed} called. For any thread. */
  public void proceedSoon() {
    if (!isProceedDue.get() && isProceedDue.compareAndSet(false, true)) {
      execute(this::proceed);
    }
  }

  /** Closes all streams, and waits a moment for the end of the thread. For other threads. */
  public void end() {
    loop.shutdownGracefully(0, 1, TimeUnit.SECONDS);
    try {
      if (!loop.awaitTermination(1, TimeUnit.SECONDS)) {
        log.debug("The loop of bulk streams ends later");
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  public void connect(long id, InetSocketAddress to, ByteBuffer greeting) {
    count(ShellStats.Counter.STREAMS_OPENED);
    ByteBuffer first =
        ByteBuffer.allocate(Short.BYTES + greeting.remaining())
            .putShort(MAGIC)
            .put(greeting)
            .flip();
    // Without a socket nothing is reported, and the caller's timeout ends the attempt.
    new Bootstrap()
        .group(loop)
        .channelFactory(io.transport().streams())
        .disableResolver()
        .option(ChannelOption.CONNECT_TIMEOUT_MILLIS, CONNECT_MILLIS)
        .handler(
            new ChannelInitializer<>() {
              @Override
              protected void initChannel(Channel channel) {
                shared.prepareOutgoing(channel);
                add(id, channel, to.getAddress(), first);
              }
            })
        .connect(to);
  }

  public boolean isWritable(long id) {
    BulkStream stream = open.get(id);
    return stream != null && stream.isWritable();
  }

  /** Writes one frame, given in parts. */
  public void write(long id, List<ByteBuffer> frame) {
    BulkStream stream = open.get(id);
    if (stream != null) {
      stream.write(frame);
      written.add(stream);
    }
  }

  public @Nullable InetAddress otherEnd(long id) {
    BulkStream stream = open.get(id);
    return stream == null ? null : stream.other;
  }

  /** Closes a stream, and reports nothing more about it. */
  public void close(long id) {
    BulkStream stream = open.remove(id);
    if (stream != null) {
      stream.close();
    }
  }

  /** Ends the streams that this node has opened, as if the network had. */
  public void interruptOutgoing() {
    open.values().stream().filter(stream -> stream.id > 0).toList().forEach(BulkStream::close);
  }

  /** Takes an accepted stream that belongs to no loop and does not read. For any thread. */
  void adopt(Channel channel, InetAddress from, ByteBuffer greeting) {
    if (!execute(() -> register(channel, from, greeting))) {
      channel.unsafe().closeForcibly();
    }
  }

  private void register(Channel channel, InetAddress from, ByteBuffer greeting) {
    if (open.size() >= MOST_OPEN || loop.isShuttingDown()) {
      count(ShellStats.Counter.STREAMS_REFUSED);
      channel.unsafe().closeForcibly();
      return;
    }
    loop.register(channel)
        .addListener(done -> {
          if (done.isSuccess()) {
            add(--lastAccepted, channel, from, null);
            received(lastAccepted, greeting);
            channel.config().setAutoRead(true);
            proceedSoon();
          }
        });
  }

  private void add(long id, Channel channel, InetAddress other, @Nullable ByteBuffer greeting) {
    open.put(id, new BulkStream(this, id, channel, other, greeting, mostFrameBytes));
    channel
        .closeFuture()
        .addListener(closed ->
            execute(() -> {
              if (open.remove(id) != null) {
                input.closed(id);
              }
            }));
  }

  void received(long id, ByteBuffer frame) {
    try {
      if (open.containsKey(id)) {
        input.received(id, frame);
      }
    } catch (Throwable e) { // a bug or a full heap, and no fault of the stream
      io.faults().add(e);
    }
  }

  void receiving(long id) {
    if (open.containsKey(id)) {
      input.receiving(id);
    }
  }

  void failed(long id, Throwable cause) {
    if (!shared.endsRun(cause)) {
      if (cause instanceof TooLongFrameException) {
        count(ShellStats.Counter.FRAMES_TOO_LONG);
      }
      log.debug("Bulk stream {} failed: {}", id, cause.toString());
    }
  }

  void count(ShellStats.Counter counter) {
    shared.count(counter);
  }

  private void proceed() {
    if (proceededInTurn == loop.ioTurns() && !loop.isShuttingDown()) {
      // Netty reads nothing while tasks keep coming. A scheduled one waits for the next turn.
      loop.schedule(this::proceed, 0, TimeUnit.NANOSECONDS);
      return;
    }
    proceededInTurn = loop.ioTurns();
    isProceedDue.set(false);
    if (!loop.isShuttingDown()) {
      input.proceed();
    }
    written.forEach(BulkStream::flush);
    written.clear();
  }

  private boolean execute(Runnable task) {
    try {
      loop.execute(task);
      return true;
    } catch (RejectedExecutionException e) {
      log.debug("The loop of bulk streams has ended", e);
    } catch (OutOfMemoryError e) { // a lost task would stop the streams for good
      io.faults().breakdown.note(e);
    }
    return false;
  }
}
