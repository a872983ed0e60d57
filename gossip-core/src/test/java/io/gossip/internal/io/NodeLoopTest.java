package io.gossip.internal.io;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.gossip.netty.ShellStartException;
import io.gossip.netty.TransportType;
import io.netty.channel.EventLoop;
import io.netty.util.concurrent.Future;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(30)
class NodeLoopTest {

  private final EventLoop loop;

  NodeLoopTest() throws ShellStartException {
    loop = Transport.of(TransportType.NIO).newLoop("loop-test");
  }

  @AfterEach
  void end() {
    loop.shutdownGracefully(0, 2, TimeUnit.SECONDS);
  }

  @Test
  void resultThatAnIdleLoopHasLostIsNotWaitedFor() {
    assertThatThrownBy(() -> NodeLoop.await(loop, loop.newPromise()))
        .isInstanceOf(ShellStartException.class);
  }

  @Test
  void resultOfABusyLoopIsWaitedFor() throws ShellStartException {
    Future<Boolean> slow = loop.submit(() -> new CountDownLatch(1).await(2, TimeUnit.SECONDS));

    assertThat(NodeLoop.await(loop, slow).isSuccess()).isTrue();
  }
}
