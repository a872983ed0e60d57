package io.gossip.swim.detect;

import io.gossip.membership.Evidence;
import io.gossip.membership.MemberStatus;
import io.gossip.swim.kernel.Alarm;
import io.gossip.swim.kernel.Kernel;
import io.gossip.swim.kernel.Requests;
import io.gossip.swim.kernel.Timers;
import io.gossip.swim.view.CompactTrailEntry.Note;
import io.gossip.swim.view.Peer;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A running probe: its target, the paths that it uses, and the answers so far. {@link Prober}
 * changes it.
 */
final class Probe {

  /** The reason for a probe. It decides what a failure means. */
  enum Kind {
    /** The regular probe, in turn. */
    ROUND,
    /** Another member accuses the target, or a call to it failed. */
    VERIFY,
    /** There is a sign that the target's process has ended. TCP is tried at once. */
    URGENT,
    /** The final probe after the suspicion has run out: the last chance to answer. */
    LAST_LOOK,
    /** The probe only asks for an answer. A failure means nothing. */
    GREETING
  }

  final Kind kind;
  final long nonce;
  final Peer target;
  final long startedAt;
  private final int incarnationAtStart;

  /** The time in which answers count. */
  final long window;

  /** The relays that were asked and have not reported yet. */
  final List<Peer> silentRelays = new ArrayList<>();

  int relaysAsked;
  int relaysNacked;

  /**
   * Whether the target's zone was unreachable when the probe began. Then only the target itself is
   * asked.
   */
  boolean begunHeld;

  /** Whether a cut between this node and the target was possible when the probe began. */
  boolean mayMeetCut;

  /** The wait for the direct answer, which lasts as long as the probe. */
  final Requests.Request request;

  /** Runs when the direct answer is late; not set if nothing follows from that. */
  final Alarm lateness;

  /** Whether the direct answer is late. */
  boolean late;

  /** Whether the relays and TCP have been asked. */
  boolean widened;

  /** The evidence from the ping over TCP; {@code null} while it is running, or if there is none. */
  @Nullable Evidence streamEvidence;

  boolean streamAsked;
  boolean streamPending;
  boolean streamRepeated;

  Probe(Kind kind, Peer target, long now, long window, Kernel kernel, Prober prober) {
    this.kind = kind;
    this.request = kernel.requests.ask(target, now + window, then -> prober.acked(then, this));
    this.nonce = request.nonce;
    this.lateness =
        kernel.timers.alarm(Timers.Scope.WHILE_STAYING, then -> prober.directTimedOut(then, this));
    this.target = target;
    this.startedAt = now;
    this.incarnationAtStart = target.incarnation();
    this.window = window;
  }

  /**
   * Returns whether no more answers can come: every relay has reported a failure, and the ping over
   * TCP has ended.
   */
  boolean isExhausted() {
    return widened && silentRelays.isEmpty() && !streamPending;
  }

  /**
   * Returns whether the ping over TCP has to be repeated. A kernel closes the sockets of a killed
   * process one by one, so its port may accept a connection after its links have ended, and then
   * reset it.
   */
  boolean mayHaveConnectedTooEarly(Evidence found) {
    return kind == Kind.URGENT
        && !late
        && !streamRepeated
        && (found == Evidence.UNANSWERED || found == Evidence.SILENT);
  }

  /** Returns whether the target has ended a suspicion, here or elsewhere, since the probe began. */
  boolean hasTargetRecovered() {
    return target.status() == MemberStatus.ALIVE
        && (target.since > startedAt || target.incarnation() != incarnationAtStart);
  }

  /** Returns what the evidence trail says if this probe fails. */
  Note note() {
    return switch (kind) {
      case ROUND, GREETING -> Note.PROBED;
      case VERIFY -> Note.VERIFIED;
      case URGENT -> Note.SOUGHT;
      case LAST_LOOK -> Note.FINAL_PROBE_FAILED;
    };
  }

  /** The evidence that a failure of this probe gives. */
  Evidence evidence() {
    return streamEvidence == null ? Evidence.UNANSWERED : streamEvidence;
  }
}
