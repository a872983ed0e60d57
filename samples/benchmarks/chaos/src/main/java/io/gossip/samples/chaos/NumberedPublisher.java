package io.gossip.samples.chaos;

import io.gossip.Messages;
import io.gossip.message.MessageRefusedException;
import io.gossip.message.Publication;
import java.nio.ByteBuffer;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/** A thread that publishes numbered messages of 200 bytes. It tries a refused message again. */
final class NumberedPublisher {

  /** {@code held NUMBER}: other members hold this message. Not reported at the full rate. */
  static final String HELD = "#held";

  static final int FULL_RATE = Integer.MAX_VALUE;

  private final Messages messages;
  private final int member;
  private final AtomicLong published = new AtomicLong();
  private volatile boolean stopped;
  private @Nullable Thread thread;

  NumberedPublisher(Messages messages, int member) {
    this.messages = messages;
    this.member = member;
  }

  void start(int perSecond) {
    thread = new Thread(() -> run(perSecond), "publisher");
    thread.start();
  }

  /** Stops for good, and returns the last number. */
  long stop() throws InterruptedException {
    stopped = true;
    if (thread != null) {
      thread.join();
    }
    return published.get();
  }

  private void run(int perSecond) {
    long due = System.nanoTime();
    while (!stopped) {
      long number = published.get() + 1;
      try {
        Publication publication =
            messages.publish("m", ByteBuffer.allocate(200).putInt(member).putLong(number).array());
        published.set(number);
        if (perSecond != FULL_RATE) {
          publication.held().thenRun(() -> Line.report(HELD, number));
          // After a pause, it makes up for at most a second.
          due = Math.max(due + 1_000_000_000L / perSecond, System.nanoTime() - 1_000_000_000L);
          Wait.untilNanoTime(due);
        }
      } catch (MessageRefusedException e) {
        ProcessGroup.pause(1);
      }
    }
  }
}
