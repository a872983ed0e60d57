package io.gossip.spring.revocation;

import io.gossip.Revocations;
import io.gossip.revocation.Revocation;
import io.gossip.revocation.RevocationList;
import io.gossip.setting.SettingRefusedException;
import io.gossip.spring.support.tasks.Timeouts;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The bean that reads and changes which members and certificates must not serve. Thread-safe. */
public final class ClusterRevocations {

  /**
   * Where a change is kept, apart from the memory of this process.
   *
   * @param heldByOthers whether two other members have confirmed it, or the only other one
   * @param stored whether it is in {@code gossip.revocation.file}
   */
  public record Receipt(boolean heldByOthers, boolean stored) {}

  /** Members without the authority's key never confirm, and clients have timeouts. */
  private static final int CONFIRMATION_SECONDS = 2;

  private static final Logger log = LoggerFactory.getLogger(ClusterRevocations.class);

  private final @Nullable RevocationMonitor monitor;

  /** Creates the bean. Without a monitor, gossip or revocation is off, and the list is empty. */
  public ClusterRevocations(@Nullable RevocationMonitor monitor) {
    this.monitor = monitor;
  }

  /** Returns what is in force here. Never blocks. */
  public RevocationList list() {
    return monitor == null ? RevocationList.UNKNOWN : monitor.node().revocations().list();
  }

  /** Returns why this instance must not serve: it is revoked, or refuses with a stale list. */
  public Optional<String> whyRefusing() {
    return Optional.ofNullable(monitor == null ? null : monitor.standing().refusal());
  }

  /** Makes all members that have a {@code RevocationSource} ask it now. Does not wait for them. */
  public void refresh() {
    if (monitor != null) {
      monitor.poller().askEverywhere();
    }
  }

  /**
   * Adds an entry to the signed list, or changes its end. Waits for the file, but not for members.
   *
   * @return completes within two seconds of that, and never with an exception
   * @throws SettingRefusedException if this member has no private key of the authority or has a
   *     source, the subject is a generated id, the end is in the past, or the list is full
   */
  public CompletionStage<Receipt> revoke(Revocation revocation) {
    CompletionStage<Receipt> receipt =
        write(list -> {
          GeneratedIds.refuse(revocation, Objects.requireNonNull(monitor).node().members());
          return list.revoke(revocation);
        });
    // It is no refusal, or a member could prevent its revocation by claiming a wrong time.
    clockWarning(revocation).ifPresent(log::warn);
    return receipt;
  }

  /**
   * Returns a text that names the clocks, if this member signs and knows that the revocation has
   * already ended by the clock of another member.
   */
  public Optional<String> clockWarning(Revocation revocation) {
    return Optional.ofNullable(monitor == null ? null : monitor.clocks().whyEnded(revocation));
  }

  /** Removes an entry from the signed list before its end; otherwise like {@link #revoke}. */
  public CompletionStage<Receipt> lift(Revocation.Kind kind, String subject) {
    return write(list -> list.lift(kind, subject));
  }

  private CompletionStage<Receipt> write(Function<Revocations, CompletionStage<Void>> change) {
    if (monitor == null || !monitor.isWritable()) {
      throw new SettingRefusedException(
          SettingRefusedException.Reason.NOT_ALLOWED,
          monitor != null && monitor.poller().hasSource()
              ? "the list comes from a RevocationSource: change it at the issuer, then refresh"
              : "this application cannot sign: use a member that has the private key in the SSL"
                  + " bundle of gossip.revocation.authority");
    }
    boolean hasOthers = !monitor.node().sample(1).isEmpty();
    CompletionStage<Void> held = change.apply(monitor.node().revocations());
    monitor.check();
    boolean stored = monitor.save();
    return Timeouts.completeAfter(
        Duration.ofSeconds(CONFIRMATION_SECONDS),
        held.handle((done, failure) -> new Receipt(hasOthers && failure == null, stored))
            .toCompletableFuture(),
        new Receipt(false, stored));
  }
}
