package io.gossip;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.netty.util.concurrent.FastThreadLocal;
import io.netty.util.internal.InternalThreadLocalMap;
import java.util.concurrent.Callable;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Whatever stays on a thread of a servlet container keeps all classes of a removed WAR. */
@Timeout(60)
class CallersThreadTest {

  private final LoopbackNodes nodes = new LoopbackNodes();

  @AfterEach
  void stopNodes() {
    nodes.close();
  }

  @Test
  void aNodeLeavesNothingOnTheThreadsThatUseIt() throws Exception {
    nodes.start("seed");
    GossipNode node = onNewThread(() -> leavesNothing(() -> nodes.start("node")));
    onNewThread(() ->
        leavesNothing(() -> {
          node.put("colour", "red");
          node.reportFailure(node.id());
          node.spread().toCompletableFuture().join();
          node.report().toCompletableFuture().join();
          node.close();
          return node;
        }));
  }

  @Test
  void aStartThatFailsLeavesNothing() throws Exception {
    int port = nodes.start("seed").members().self().address().getPort();
    GossipNode node = nodes.build("late", builder -> builder.bindPort(port));
    onNewThread(() ->
        leavesNothing(
            () -> assertThatThrownBy(node::start).isInstanceOf(PortInUseException.class)));
  }

  @Test
  void theValuesThatTheApplicationKeepsWithNettyStay() throws Exception {
    FastThreadLocal<String> own = new FastThreadLocal<>();
    String afterwards =
        onNewThread(() -> {
          own.set("mine");
          nodes.start("node").close();
          return own.get();
        });
    assertThat(afterwards).isEqualTo("mine");
  }

  private static <T> T leavesNothing(Callable<T> work) throws Exception {
    T result = work.call();
    assertThat(InternalThreadLocalMap.getIfSet()).isNull();
    return result;
  }

  private static <T> T onNewThread(Callable<T> work) throws Exception {
    FutureTask<T> task = new FutureTask<>(work);
    new Thread(task).start();
    return task.get();
  }
}
