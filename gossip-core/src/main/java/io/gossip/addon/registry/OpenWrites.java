package io.gossip.addon.registry;

import io.gossip.internal.delivery.CallQueue;
import io.gossip.internal.delivery.EventDispatcher;
import io.gossip.internal.run.NodeDriver;
import io.gossip.registry.WriteResult;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Passes writes to the present run of a node, and ends the waits of their callers when it ends.
 * Thread-safe.
 */
final class OpenWrites {
  private static final int MOST_OPEN = 4_096;

  /** The input of a state machine, which reports its result later. */
  interface Write {
    void run(long now, Consumer<WriteResult> result);
  }

  private final EventDispatcher dispatcher;
  private final RegistryTrust trust;
  private final Set<CompletableFuture<WriteResult>> open =
      Collections.newSetFromMap(new IdentityHashMap<>());
  private volatile @Nullable NodeDriver driver;
  private @Nullable CallQueue calls;

  OpenWrites(EventDispatcher dispatcher, RegistryTrust trust) {
    this.dispatcher = dispatcher;
    this.trust = trust;
  }

  void begin(NodeDriver run) {
    driver = run;
  }

  Optional<String> whyReadOnly() {
    return trust.whyReadOnly(dispatcher.view().self());
  }

  void checkWritable() {
    whyReadOnly()
        .ifPresent(why -> {
          throw new IllegalStateException(why);
        });
  }

  synchronized CompletionStage<WriteResult> add(Write write) {
    checkWritable();
    if (driver == null || open.size() >= MOST_OPEN) {
      return CompletableFuture.completedStage(WriteResult.BUSY);
    }
    CompletableFuture<WriteResult> future = new CompletableFuture<>();
    open.add(future);
    post(now -> write.run(now, result -> tell(future, result)));
    return future.minimalCompletionStage();
  }

  /** Passes an input on that has no result. */
  void post(LongConsumer input) {
    NodeDriver run = driver;
    if (run != null) {
      run.postToExtension(input);
    }
  }

  void end() {
    List<CompletableFuture<WriteResult>> waiting;
    synchronized (this) {
      driver = null;
      waiting = List.copyOf(open);
    }
    waiting.forEach(future -> complete(future, WriteResult.UNCONFIRMED));
  }

  /** What the caller does next must not run on the I/O thread. */
  private synchronized void tell(CompletableFuture<WriteResult> future, WriteResult result) {
    if (calls == null) {
      calls = dispatcher.addQueue(OpenWrites.class);
    }
    calls.add(() -> complete(future, result));
    dispatcher.deliver();
  }

  @SuppressWarnings("CollectionUndefinedEquality") // a CompletableFuture equals only itself
  private void complete(CompletableFuture<WriteResult> future, WriteResult result) {
    synchronized (this) {
      open.remove(future);
    }
    future.complete(result);
  }
}
