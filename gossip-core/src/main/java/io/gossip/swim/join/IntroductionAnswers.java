package io.gossip.swim.join;

import io.gossip.swim.SwimStats;
import io.gossip.swim.kernel.Kernel;
import io.gossip.wire.JoinMessage.Introduction;
import io.gossip.wire.JoinMessage.IntroductionAnswer;
import io.gossip.wire.Proof;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** Answers the {@link Introductions} of other processes, after a new look-up of the seeds. */
final class IntroductionAnswers {

  private static final int MAX_WAITING = 64;

  private final SeedAddresses seeds;
  private final Proofs proofs;
  private final Strangers strangers;
  private final EntryCheck entries;
  private final Kernel kernel;

  /** The streams that wait for a look-up. One that has ended meanwhile ignores its answer. */
  private final Set<Long> waiting = new LinkedHashSet<>();

  IntroductionAnswers(
      Kernel kernel, SeedAddresses seeds, Proofs proofs, Strangers strangers, EntryCheck entries) {
    this.kernel = kernel;
    this.seeds = seeds;
    this.proofs = proofs;
    this.strangers = strangers;
    this.entries = entries;
  }

  /** Handles the introduction of the process with the handle {@code sender}. */
  void requested(long now, long stream, long sender, Introduction introduction) {
    if (waiting.size() >= MAX_WAITING || !waiting.add(stream)) {
      kernel.stats.drop(SwimStats.Drop.LIMIT);
      return;
    }
    seeds.lookUp(now, false, then -> answer(then, stream, sender, introduction));
  }

  private void answer(long now, long stream, long sender, Introduction introduction) {
    waiting.remove(stream);
    Proof proof = proofs.find(now, introduction);
    if (proof == Proof.NONE) {
      strangers.staysApart(now, sender, introduction.address());
    } else {
      entries.exempt(now, sender);
    }
    kernel.outbox.frame(now, stream, List.of(new IntroductionAnswer(introduction.nonce(), proof)));
  }
}
