package io.gossip.spring.lifecycle;

import io.gossip.MembershipListener;
import io.gossip.membership.Membership;
import io.gossip.membership.MembershipEvent;
import io.gossip.spring.batch.ChangeCounts;
import io.gossip.spring.batch.MemberChange;
import io.gossip.spring.support.tasks.Debouncer;
import io.gossip.spring.transition.TransitionType;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.slf4j.LoggerFactory;

/**
 * Logs one line for each member that joins, restarts, leaves or fails, as long as there are few.
 * Above {@value #LINES_PER_SECOND} lines in a second, changes are counted and logged in one line a
 * second later. The node itself logs that it is isolated or that another process has its id. Here,
 * these events are logged at debug level, like most events that are not about a member that comes
 * or goes, and the evidence trail of a failure.
 */
public final class MembershipLog implements MembershipListener, AutoCloseable {

  /** Maximum number of lines about members in a second. */
  static final int LINES_PER_SECOND = 10;

  private static final long SECOND = TimeUnit.SECONDS.toNanos(1);

  private final MemberLines lines = new MemberLines(LoggerFactory.getLogger(MembershipLog.class));
  private final LongSupplier nanoTime;
  private final Debouncer debouncer;
  private long secondBegan;
  private int written;
  private int active;
  private ChangeCounts rest = new ChangeCounts();

  /** Creates the log. */
  public MembershipLog() {
    this(System::nanoTime, Duration.ofSeconds(1));
  }

  MembershipLog(LongSupplier nanoTime, Duration wait) {
    this.nanoTime = nanoTime;
    this.debouncer = new Debouncer("gossip-log", wait, wait, this::logRest);
    this.secondBegan = nanoTime.getAsLong() - SECOND;
  }

  @Override
  public void onEvent(MembershipEvent event, Membership view) {
    if (!isAboutPresence(event) || mayLog(event, view.members().size())) {
      lines.write(event, view);
    }
  }

  /** Returns whether a member appears or disappears. All members of a cluster may do so at once. */
  private static boolean isAboutPresence(MembershipEvent event) {
    return switch (TransitionType.of(event)) {
      case JOINED, RESTARTED, LEFT, FAILED -> true;
      default -> false;
    };
  }

  /** Returns whether the event gets its own line. If not, it has been counted. */
  private synchronized boolean mayLog(MembershipEvent event, int members) {
    long now = nanoTime.getAsLong();
    if (rest.isEmpty() && now - secondBegan >= SECOND) {
      secondBegan = now;
      written = 0;
    }
    if (written < LINES_PER_SECOND) {
      written++;
      return true;
    }
    MemberChange change = MemberChange.of(event);
    if (change != null) {
      rest.add(change);
      active = members;
      debouncer.trigger();
    }
    return false;
  }

  private synchronized void logRest() {
    if (!rest.isEmpty()) {
      lines.writeRest(rest, active);
      rest = new ChangeCounts();
      secondBegan = nanoTime.getAsLong();
      written = 0;
    }
  }

  @Override
  public void onResync(Membership view, int dropped) {
    if (dropped > 0) { // otherwise the node has started again, and logs that itself
      lines.writeResync(view, dropped);
    }
  }

  /** Logs the changes that were counted and not logged yet. */
  @Override
  public void close() {
    debouncer.close();
    logRest();
  }
}
