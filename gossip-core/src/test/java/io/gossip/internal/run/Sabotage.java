package io.gossip.internal.run;

import io.gossip.GossipNode;
import io.gossip.Throwing;
import java.lang.reflect.Field;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Lock;
import java.util.function.Supplier;

/** The places at which an error can hit a running node. */
public enum Sabotage {
  STATE_MACHINE {
    @Override
    void hit(Shell shell, Throwable error) {
      shell.driver.post((swim, now) -> Throwing.sneakily(error));
    }
  },
  TASK {
    @Override
    void hit(Shell shell, Throwable error) {
      shell.loop.execute(() -> Throwing.sneakily(error));
    }
  },
  TIMER {
    @Override
    void hit(Shell shell, Throwable error) {
      shell.loop.schedule(() -> Throwing.sneakily(error), 1, TimeUnit.MILLISECONDS);
    }
  },
  UDP_HANDLER {
    @Override
    void hit(Shell shell, Throwable error) {
      shell.sockets.datagrams().pipeline().fireExceptionCaught(error);
    }
  },
  ACCEPTOR {
    @Override
    void hit(Shell shell, Throwable error) {
      shell.sockets.streams().pipeline().fireExceptionCaught(error);
    }
  },
  UDP_SOCKET {
    @Override
    void hit(Shell shell, Throwable error) {
      shell.sockets.datagrams().close(); // as Netty does after an error in a read
    }
  },
  TCP_SOCKET {
    @Override
    void hit(Shell shell, Throwable error) {
      shell.sockets.streams().close();
    }
  };

  /** Lets the error hit the node here. */
  public void hit(GossipNode node, Throwable error) {
    hit((Shell) field(node, "shell"), error);
  }

  abstract void hit(Shell shell, Throwable error);

  /** Lets an error stop the node, and does something before the node can start again. */
  public static <T> T whileDown(GossipNode node, Error error, Supplier<T> action) {
    Lock lifecycle = (Lock) field(node, "lifecycle");
    lifecycle.lock();
    try {
      TASK.hit(node, error);
      return action.get();
    } finally {
      lifecycle.unlock();
    }
  }

  private static Object field(GossipNode node, String name) {
    try {
      Field field = GossipNode.class.getDeclaredField(name);
      field.setAccessible(true);
      return field.get(node);
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException(e);
    }
  }
}
