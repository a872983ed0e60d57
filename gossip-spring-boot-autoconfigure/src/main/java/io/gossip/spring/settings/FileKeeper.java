package io.gossip.spring.settings;

import io.gossip.setting.Setting;
import io.gossip.spring.settings.store.FileSync;
import io.gossip.spring.support.tasks.Background;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The thread that keeps the file up to date, so that a slow disk delays no binding. Thread-safe.
 */
final class FileKeeper {

  /** Polling also sees edits through links and on network file systems. */
  private static final Duration PAUSE = Duration.ofSeconds(1);

  final FileSync file;
  private final Consumer<Boolean> onSync;
  private final Background thread = new Background("gossip-settings-file");
  private final AtomicReference<@Nullable CompletableFuture<Boolean>> requested =
      new AtomicReference<>();

  /**
   * Creates the keeper.
   *
   * @param onSync is told whether the file can be written
   */
  FileKeeper(FileSync file, Consumer<Boolean> onSync) {
    this.onSync = onSync;
    this.file = file;
  }

  void start() {
    thread.start();
    run();
    thread.repeat(this::run, PAUSE, PAUSE);
  }

  /** Asks for the file to be written. Requests that wait share one write. */
  CompletionStage<Boolean> store(List<Setting> writes) {
    CompletableFuture<Boolean> own = new CompletableFuture<>();
    CompletableFuture<Boolean> waiting = requested.compareAndExchange(null, own);
    if (waiting == null) {
      thread.soon(this::run);
    }
    CompletableFuture<Boolean> done = Objects.requireNonNullElse(waiting, own);
    // What callers chain to the result must not run on this thread.
    return writes.isEmpty()
        ? done
        : done.thenApplyAsync(any -> writes.stream().allMatch(file::holds));
  }

  /** Writes what is left. */
  synchronized void stop() {
    run();
    thread.stop();
  }

  private synchronized void run() {
    CompletableFuture<Boolean> waiting = requested.getAndSet(null);
    if (thread.isRunning()) {
      file.sync();
      onSync.accept(file.isStoring());
    }
    if (waiting != null) {
      waiting.complete(true);
    }
  }
}
