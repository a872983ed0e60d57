package io.gossip.internal.io;

import io.gossip.netty.ShellStartException;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.EventLoop;
import io.netty.channel.nio.NioIoHandler;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The event loop of a server beside the node, which survives what the node survives. After a {@link
 * Breakdown}, or when one of its sockets has closed, it waits for memory and opens all again on a
 * new {@link NodeLoop}.
 */
public final class LastingLoop implements AutoCloseable {

  /** Opens the sockets of a server, and plans its tasks. */
  public interface Opening {
    void open(Run run) throws IOException;
  }

  /** One loop, from the opening of the sockets to an error or the close. */
  public final class Run {
    private final EngineFaults faults = new EngineFaults(part, countFault);
    private final NodeLoop loop =
        new NodeLoop(threadName, NioIoHandler.newFactory(), faults, () -> replace(this));
    private final List<Channel> sockets = new CopyOnWriteArrayList<>();

    public EventLoop loop() {
      return loop;
    }

    /** Waits until a socket listens. Not for the thread of the loop. */
    public Channel await(ChannelFuture bind) throws IOException {
      try {
        if (!NodeLoop.await(loop, bind).isSuccess()) {
          throw new IOException(bind.cause().getMessage(), bind.cause());
        }
      } catch (ShellStartException e) {
        throw new IOException(e.getMessage(), e);
      }
      return bind.channel();
    }

    /** Has the run replaced if this socket closes, as Netty does to it after an error. */
    public void keepOpen(Channel socket) {
      sockets.add(socket);
      socket.pipeline().addFirst(new MemoryCheck(faults.breakdown));
    }

    private void checkSockets() {
      for (Channel socket : sockets) {
        if (!socket.isOpen()) {
          loop.fail(new IOException("its socket has closed"));
        }
      }
    }
  }

  /** Begins no work on a full heap. */
  private static final class MemoryCheck extends ChannelInboundHandlerAdapter {
    private final Breakdown breakdown;

    MemoryCheck(Breakdown breakdown) {
      this.breakdown = breakdown;
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
      breakdown.awaitMemoryIfShort();
      context.fireChannelRead(message);
    }
  }

  private static final Logger log = LoggerFactory.getLogger(LastingLoop.class);

  private final String threadName;
  private final String part;
  private final Runnable countFault;
  private final Opening opening;
  private volatile @Nullable Run present;

  /**
   * Opens nothing yet.
   *
   * @param part what the log calls the server
   */
  public LastingLoop(String threadName, String part, Runnable countFault, Opening opening) {
    this.threadName = threadName;
    this.part = part;
    this.countFault = countFault;
    this.opening = opening;
  }

  /** Opens the sockets. If that fails, no thread stays. */
  @SuppressWarnings("FutureReturnValueIgnored") // the check ends with the loop
  public synchronized void open() throws IOException {
    Run run = new Run();
    try {
      opening.open(run);
      run.loop.scheduleWithFixedDelay(run::checkSockets, 1, 1, TimeUnit.SECONDS);
      present = run;
    } catch (IOException | RuntimeException | Error e) {
      run.loop.fail(e); // frees the ports even if there is no memory for the next line
      end(run);
      throw e;
    }
  }

  /** Returns why the server does not answer, as a sentence; {@code null} while it is well. */
  public @Nullable String problem() {
    Run run = present;
    Throwable cause = run == null ? null : run.faults.breakdown.cause();
    return cause == null ? null : "The " + part + " is opened again after an error: " + cause;
  }

  private void replace(Run ended) {
    Breakdown breakdown = ended.faults.breakdown;
    for (int failures = 1; present == ended && !breakdown.isGivenUp(); failures++) {
      breakdown.awaitNextStart(failures);
      try {
        openInPlaceOf(ended);
      } catch (Throwable e) {
        reportObstacle(failures, e);
      }
    }
  }

  private synchronized void openInPlaceOf(Run ended) throws IOException {
    if (present == ended) {
      open();
      log.warn(
          "The gossip {} was opened again after an error", part, ended.faults.breakdown.cause());
    }
  }

  private void reportObstacle(int failures, Throwable obstacle) {
    try {
      if (failures == 1) {
        log.error("The gossip {} has failed, and cannot be opened again yet", part, obstacle);
      }
    } catch (Throwable unlogged) {
      // The heap is full again. The health detail still tells.
    }
  }

  @Override
  public synchronized void close() {
    Run run = present;
    present = null;
    if (run != null) {
      end(run);
    }
  }

  private static void end(Run run) {
    run.faults.breakdown.giveUp();
    run.loop.shutdownGracefully(0, 1, TimeUnit.SECONDS).awaitUninterruptibly(2, TimeUnit.SECONDS);
  }
}
