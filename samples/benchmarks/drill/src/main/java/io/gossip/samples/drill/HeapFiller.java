package io.gossip.samples.drill;

import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;

/** Fills the heap for three seconds, as a query does that returns far too many rows. */
@Component
class HeapFiller {
  private static final long FULL_NANOS = Duration.ofSeconds(3).toNanos();
  private static final long PAUSE_NANOS = Duration.ofMillis(200).toNanos();

  private final Hooks hooks;
  private volatile Object @Nullable [] rows;

  HeapFiller(Hooks hooks) {
    this.hooks = hooks;
  }

  @Scheduled(fixedDelay = 1000)
  void fillIfAsked() throws IOException {
    if (hooks.takeIfOn("heap")) {
      LockSupport.parkNanos(1); // links the method while there is memory for that
      fill();
      long end = System.nanoTime() + FULL_NANOS;
      while (System.nanoTime() - end < 0) {
        LockSupport.parkNanos(PAUSE_NANOS);
        fill();
      }
      rows = null;
    }
  }

  private void fill() {
    for (int size = 1 << 14; size > 0; ) {
      try {
        Object[] row = new Object[size];
        row[0] = rows;
        rows = row;
      } catch (OutOfMemoryError e) {
        size /= 128;
      }
    }
  }
}
