package io.gossip.sim;

import io.gossip.swim.SwimConfig;
import io.gossip.swim.SwimLoad;
import io.gossip.wire.Limits;
import io.gossip.wire.Message;
import io.gossip.wire.NumberList;
import io.gossip.wire.PacketWriter;
import io.gossip.wire.TableEntry;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The limits of what a process may send and hold. B1: no datagram or frame is larger than the
 * budget, and the datagrams of any ten seconds have no more bytes than guaranteed (50,000 a second;
 * scenarios do not check this rate). B2: what a process keeps is in proportion to the number of
 * members. B5: a sender that is not a member gets no answer longer than its question, and a packet
 * of another cluster gets no answer at all. M6: the table entries and numbers that a process sends
 * in one second are within its bandwidth.
 */
final class Bounds {
  private static final int WINDOW_SECONDS = 10;
  private static final long SECOND = 1_000_000_000L;
  private static final int PROBES = 128;
  private static final int RELAYED = 512;
  private static final int WATCHERS = 32;
  private static final int TIMERS = 400;
  private static final int TIMERS_PER_MEMBER = 24;
  private static final int RUMORS_PER_MEMBER = 2;

  private final Object self;
  private final SwimConfig config;
  private final long windowBytes;
  private final long[] bytesBySecond = new long[WINDOW_SECONDS];
  private long second;
  private @Nullable InetSocketAddress sender; // whose answers are being counted
  private int answeredBytes;
  private long messageSecond;
  private long messageBytes;

  /**
   * Creates the checks.
   *
   * @param bytesPerSecond the most that it may send, on average over ten seconds
   */
  Bounds(Object self, SwimConfig config, int bytesPerSecond) {
    this.self = self;
    this.config = config;
    windowBytes = (long) WINDOW_SECONDS * bytesPerSecond;
  }

  /** Checks a datagram that the process sends. */
  void sends(long now, InetSocketAddress to, int bytes) {
    int all = bytes + config.datagramOverhead();
    if (all > config.maxPacketSize()) {
      throw new Violation("B1: " + self + " sends " + all + " bytes in a datagram");
    }
    if (to.equals(sender)) {
      answeredBytes += bytes;
    }
    while (second < now / SECOND) {
      second++;
      bytesBySecond[(int) (second % WINDOW_SECONDS)] = 0;
    }
    bytesBySecond[(int) (second % WINDOW_SECONDS)] += all;
    long sum = 0;
    for (long sent : bytesBySecond) {
      sum += sent;
    }
    if (sum > windowBytes) {
      throw new Violation(
          "B1: " + self + " sends " + sum + " bytes within " + WINDOW_SECONDS + " seconds");
    }
  }

  /** Checks the table entries and numbers in a datagram that the process sends. */
  void sendsMessages(long now, List<Message> messages) {
    if (messageSecond != now / SECOND) {
      messageSecond = now / SECOND;
      messageBytes = 0;
    }
    for (Message message : messages) {
      messageBytes +=
          message instanceof TableEntry || message instanceof NumberList
              ? PacketWriter.sizeOf(message)
              : 0;
    }
    if (messageBytes > config.bandwidth() * 6L / 5 + config.maxPacketSize()) {
      throw new Violation(
          "M6: " + self + " sends " + messageBytes + " bytes of tables and numbers in a second");
    }
  }

  /** Checks a frame that the process writes to a stream. */
  void writes(int bytes) {
    if (bytes > Limits.FRAME_BYTES) {
      throw new Violation("B1: " + self + " writes a frame of " + bytes + " bytes");
    }
  }

  /** Starts to count the bytes that go back to the sender of a datagram. */
  void asked(InetSocketAddress from) {
    sender = from;
    answeredBytes = 0;
  }

  /** Takes nothing that is sent from now on as an answer. What was counted is still checked. */
  void stopCountingAnswers() {
    sender = null;
  }

  /**
   * Checks the bytes that went back, after the datagram was handled.
   *
   * @param isMember whether a member has the address of the sender
   * @param mayAnswer the most bytes that may go back if no member has it
   */
  void answers(BooleanSupplier isMember, int mayAnswer) {
    if (answeredBytes > mayAnswer && !isMember.getAsBoolean()) {
      throw new Violation(
          "B5: "
              + self
              + " answers a non-member with "
              + answeredBytes
              + " bytes, more than "
              + mayAnswer);
    }
    sender = null;
  }

  /**
   * Checks the number of things that the process holds.
   *
   * @param known members that it remembers, active and departed, including itself
   */
  void holds(SwimLoad load, int known) {
    checkAtMost("rumors", load.rumors(), RUMORS_PER_MEMBER * (known + load.tombstones()));
    checkAtMost("probes", load.probes(), PROBES);
    checkAtMost("pings for others", load.relayed(), RELAYED);
    checkAtMost("suspicions", load.suspicions(), known);
    checkAtMost("streams", load.streams(), PROBES + config.maxJoins());
    checkAtMost("watch links", load.links(), config.watchLinks() + WATCHERS);
    checkAtMost("timers", load.timers(), TIMERS + TIMERS_PER_MEMBER * known);
    checkAtMost("tombstones", load.tombstones(), config.maxTombstones());
  }

  private void checkAtMost(String what, int found, int bound) {
    if (found > bound) {
      throw new Violation("B2: " + self + " holds " + found + " " + what + ", more than " + bound);
    }
  }
}
