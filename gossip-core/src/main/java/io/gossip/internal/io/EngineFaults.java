package io.gossip.internal.io;

import io.gossip.netty.ShellStats;
import java.util.HashSet;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Handles what is thrown on the I/O thread. An error of the Java runtime ends the run. All else is
 * a bug: it is counted, each kind is logged once, and the node goes on.
 */
public final class EngineFaults {

  private static final int MAX_KINDS = 64;

  private static final Logger log = LoggerFactory.getLogger(EngineFaults.class);

  public final Breakdown breakdown = new Breakdown();
  private final String part;
  private final Runnable count;
  private final Set<String> kinds = new HashSet<>();

  public EngineFaults(ShellStats stats) {
    this("state machine", () -> stats.add(ShellStats.Counter.ENGINE_FAULTS));
  }

  EngineFaults(String part, Runnable count) {
    this.part = part;
    this.count = count;
  }

  /** Never throws. */
  public void add(Throwable fault) {
    if (!breakdown.beginIfFatal(fault)) {
      try {
        report(fault);
      } catch (Throwable e) {
        breakdown.beginIfFatal(e);
      }
    }
  }

  private synchronized void report(Throwable fault) {
    count.run();
    StackTraceElement[] stack = fault.getStackTrace();
    String kind = fault.getClass().getName() + (stack.length == 0 ? "" : " in " + stack[0]);
    if (kinds.size() < MAX_KINDS && kinds.add(kind)) {
      log.error(
          "Bug in the gossip {}: {}. The node goes on. Please report this stack trace;"
              + " further exceptions of this kind are counted and not logged",
          part,
          kind,
          fault);
    }
  }
}
