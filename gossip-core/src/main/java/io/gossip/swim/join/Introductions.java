package io.gossip.swim.join;

import io.gossip.swim.StreamEnd;
import io.gossip.swim.SwimStats;
import io.gossip.swim.kernel.Kernel;
import io.gossip.swim.kernel.Streams;
import io.gossip.wire.JoinMessage.IntroductionAnswer;
import io.gossip.wire.Proof;
import java.net.InetSocketAddress;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Asks a process at a remembered address whether it belongs to this cluster, and joins it if it
 * does. The address may have gone to another environment. This node's record is not sent before the
 * answer.
 */
public final class Introductions implements Streams.Owner {

  /** Stands for the handle of a process that has not been heard. */
  public static final long UNKNOWN = 0;

  /**
   * The most introductions at a time. Other addresses are asked the next time, as are those for
   * which the bandwidth cap has no room.
   */
  private static final int MAX_AT_ONCE = 16;

  /** The least time between two introductions that are caused by packets of unknown senders. */
  private static final long MISADDRESSED_PAUSE_NANOS = 1_000_000_000L;

  private static final class Attempt {
    final InetSocketAddress address;
    final long process;
    long stream; // 0 while the seeds are looked up
    long nonce;
    boolean isConnected;

    Attempt(InetSocketAddress address, long process) {
      this.address = address;
      this.process = process;
    }
  }

  private final long timeoutNanos;
  private final Kernel kernel;
  private final SeedAddresses seeds;
  private final Proofs proofs;
  private final Strangers strangers;
  private final Joining joining;
  private final Map<InetSocketAddress, Attempt> attempts = new LinkedHashMap<>();

  private long misaddressedAt = -MISADDRESSED_PAUSE_NANOS;

  public Introductions(
      Kernel kernel, SeedAddresses seeds, Proofs proofs, Strangers strangers, Joining joining) {
    this.kernel = kernel;
    this.timeoutNanos = kernel.config.joinTimeout().toNanos();
    this.seeds = seeds;
    this.proofs = proofs;
    this.strangers = strangers;
    this.joining = joining;
  }

  /** Returns how many introductions are under way. */
  public int underWay() {
    return attempts.size();
  }

  /**
   * Handles a new process at the address of a member. The seeds are asked first: it may be one of
   * them, and then it needs no proof.
   *
   * @param process its handle, or {@link #UNKNOWN}
   */
  public void foundNewProcess(long now, InetSocketAddress address, long process) {
    Attempt attempt = add(now, address, process);
    if (attempt != null) {
      seeds.lookUp(now, true, then -> open(then, attempt));
    }
  }

  /**
   * Handles a ping from a node that takes this one for the previous process at its address. A node
   * that is alone asks it. Because addresses can be forged, there is only one such attempt at a
   * time, and none while a seed is answering.
   */
  public void pingedForPreviousProcess(long now, InetSocketAddress from, long sender) {
    if (kernel.list.activeCount() > 1
        || now - misaddressedAt < MISADDRESSED_PAUSE_NANOS
        || !attempts.isEmpty()
        || joining.isConnected()) {
      return;
    }
    Attempt attempt = add(now, from, sender);
    if (attempt != null) {
      misaddressedAt = now;
      seeds.lookUp(now, false, then -> open(then, attempt));
    }
  }

  /** Asks at an address that a seed may no longer have. The seed has just been looked up. */
  void askFormerSeed(long now, InetSocketAddress address) {
    Attempt attempt = add(now, address, UNKNOWN);
    if (attempt != null) {
      open(now, attempt);
    }
  }

  private @Nullable Attempt add(long now, InetSocketAddress address, long process) {
    if (attempts.size() >= MAX_AT_ONCE
        || !kernel.outbox.isWithinCap(now)
        || attempts.containsKey(address)
        || !joining.mayAsk(address)
        || !strangers.isDue(now, process)) {
      return null;
    }
    Attempt attempt = new Attempt(address, process);
    attempts.put(address, attempt);
    return attempt;
  }

  private void open(long now, Attempt attempt) {
    if (!joining.mayAsk(attempt.address) || !kernel.outbox.isWithinCap(now)) {
      attempts.remove(attempt.address);
      return;
    }
    long stream = kernel.streams.next(this);
    attempt.stream = stream;
    attempt.nonce = kernel.random.nextLong();
    kernel.timers.always(now + timeoutNanos, then -> timedOut(then, stream));
    kernel.streams.connect(stream, attempt.address);
  }

  @Override
  public void connected(long now, long stream) {
    Attempt attempt = find(stream);
    if (attempt != null) {
      attempt.isConnected = true;
      kernel.outbox.frame(now, stream, List.of(proofs.introduction(now, attempt.nonce)));
    }
  }

  /** Handles the answer of the process with the handle {@code sender}. */
  public void answered(long now, long stream, long sender, IntroductionAnswer answer) {
    Attempt attempt = find(stream);
    if (attempt == null || attempt.nonce != answer.nonce()) {
      kernel.stats.drop(SwimStats.Drop.UNEXPECTED);
      return;
    }
    attempts.remove(attempt.address);
    kernel.streams.close(stream);
    if (answer.proof() == Proof.NONE) {
      strangers.staysApart(now, sender, attempt.address);
    } else {
      joining.askProven(now, attempt.address, sender, answer.proof());
    }
  }

  private void timedOut(long now, long stream) {
    if (find(stream) != null) {
      kernel.streams.close(stream);
      closed(now, stream, StreamEnd.FAILED);
    }
  }

  @Override
  public void closed(long now, long stream, StreamEnd end) {
    Attempt attempt = find(stream);
    if (attempt != null) {
      attempts.remove(attempt.address);
      if (attempt.isConnected && attempt.process != UNKNOWN) { // such as a process with other keys
        strangers.staysApart(now, attempt.process, attempt.address);
      }
    }
  }

  private @Nullable Attempt find(long stream) {
    for (Attempt attempt : attempts.values()) {
      if (attempt.stream == stream) {
        return attempt;
      }
    }
    return null;
  }
}
