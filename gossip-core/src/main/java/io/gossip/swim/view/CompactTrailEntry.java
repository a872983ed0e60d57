package io.gossip.swim.view;

import io.gossip.membership.Evidence;
import io.gossip.membership.TrailEntry;
import io.gossip.membership.TrailEntry.Step;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * One entry of a member's evidence trail in a compact form. Its text is built only when it is
 * needed.
 *
 * @param at when it happened
 * @param note what happened
 * @param by the member that reports it
 * @param evidence what an accuser found
 * @param accuserHealth local health score of {@code by}; -1 if it is not known
 * @param memberHealth local health score of the member; -1 if it is not known
 * @param roundTripMicros smoothed round-trip time to the member; -1 if it is not known
 * @param millis a duration; the note says which one
 * @param count a number; the note says of what
 * @param of the total that {@code count} is a part of
 */
public record CompactTrailEntry(
    long at,
    Note note,
    String by,
    @Nullable Evidence evidence,
    byte accuserHealth,
    byte memberHealth,
    int roundTripMicros,
    int millis,
    byte count,
    byte of) {

  /** What happened. It also decides what the numbers of the entry mean. */
  public enum Note {
    /**
     * A regular probe failed; millis: how long it lasted; count: the relays that could not reach
     * the member; of: the relays that were asked.
     */
    PROBED(Step.PROBE_FAILED),
    /**
     * A probe because of accusations by others failed; the numbers are those of {@link #PROBED}.
     */
    VERIFIED(Step.PROBE_FAILED),
    /**
     * A probe because of a sign that the process is gone failed; the numbers are those of {@link
     * #PROBED}.
     */
    SOUGHT(Step.PROBE_FAILED),
    /** A watch link ended; millis: how long it had lasted. */
    LINK_LOST(Step.LINK_LOST),
    /** The application reported a failed call. */
    CALL_FAILED(Step.CALL_FAILED),
    /**
     * Accused; millis: the time to refute; count: the accusers so far; of: the accusers that
     * shorten the time to the minimum.
     */
    BY_ACCUSERS(Step.ACCUSED),
    /**
     * Accused; millis: the time to refute, which is the minimum because not even the host answers.
     */
    HOST_SILENT(Step.ACCUSED),
    /**
     * Accused; millis: the time to refute, which is longer because the host accepts connections.
     */
    HOST_REACHED(Step.ACCUSED),
    /**
     * Accused; millis: the time to refute, which is the minimum because too few others can confirm
     * it.
     */
    TOO_FEW_TO_CONFIRM(Step.ACCUSED),
    /**
     * Accused; millis: the time to refute, which started again with the minimum after this node had
     * heard no other member.
     */
    AFTER_ISOLATION(Step.ACCUSED),
    /** Accused by a member that this node learned of together with the death. */
    REPORTED_WITH_DEATH(Step.ACCUSED),
    /** Suspected with its zone; millis: how long no member of the zone is declared dead. */
    ZONE_CUT_OFF(Step.ACCUSED),
    /** The death is put off because unread input may refute the suspicion. */
    INPUT_WAITING(Step.PUT_OFF),
    /** The death is put off because this process has just been paused. */
    JUST_PAUSED(Step.PUT_OFF),
    /** The death is put off because the members that accuse this one probe it first. */
    ACCUSERS_FIRST(Step.PUT_OFF),
    /** The death is put off because too many are due at once. */
    TOO_MANY_DEATHS(Step.PUT_OFF),
    /** The death is put off because other final probes are under way. */
    OTHER_FINAL_PROBES(Step.PUT_OFF),
    /** The death is put off because this node hears no other member. */
    THIS_NODE_ISOLATED(Step.PUT_OFF),
    /** The death is put off because no member of the zone is heard. */
    ZONE_SILENT(Step.PUT_OFF),
    /**
     * The death is put off for another final probe, because this node has reason to doubt itself.
     */
    IN_DOUBT(Step.PUT_OFF),
    /** A final probe got no answer; millis: how long it lasted. */
    FINAL_PROBE_FAILED(Step.LAST_LOOK_FAILED),
    /** A packet came from the member; millis: how long the suspicion had lasted. */
    HEARD(Step.REFUTED),
    /** The member answered a relay. */
    RELAYED(Step.REFUTED),
    /** The member answered over TCP. */
    STREAMED(Step.REFUTED),
    /** The member answered the final probe. */
    ANSWERED_FINAL_PROBE(Step.REFUTED),
    /** Enough members of its zone answered. */
    ZONE_BACK(Step.REFUTED),
    /** The member has raised its incarnation. */
    RAISED(Step.REFUTED),
    /**
     * The suspicion ran out and the final probe got no answer; millis: how long the suspicion had
     * lasted.
     */
    RAN_OUT(Step.DEAD),
    /** Enough members found a crash; count: how many. */
    PROVEN(Step.DEAD),
    /** Another process is at its address. */
    REPLACED(Step.DEAD),
    /** Other members have declared it dead. */
    TOLD(Step.DEAD),
    /** It answers again in the same generation; millis: how long it was dead. */
    RETURNED(Step.RETURNED),
    /** A new process has its id. */
    RESTARTED(Step.RESTARTED);

    private final Step step;

    Note(Step step) {
      this.step = step;
    }

    Step step() {
      return step;
    }
  }

  /** Returns whether the other entry says the same about another time. */
  boolean repeats(CompactTrailEntry other) {
    return note == other.note && by.equals(other.by);
  }

  /** Returns whether earlier evidence no longer counts after this entry. */
  boolean endsEarlierEvidence() {
    return switch (note.step()) {
      case REFUTED, DEAD, RETURNED, RESTARTED -> true;
      default -> false;
    };
  }

  /** Returns when the event of this entry began. A probe begins before it fails. */
  long began() {
    boolean probe = note.step() == Step.PROBE_FAILED;
    return probe ? at - millis * 1_000_000L : at;
  }

  /** Returns this entry in its public form, with its age at this time. */
  TrailEntry toTrailEntry(long now) {
    boolean timed =
        switch (note.step()) {
          case ACCUSED -> note != Note.REPORTED_WITH_DEATH;
          case PROBE_FAILED, LAST_LOOK_FAILED -> true;
          default -> false;
        };
    return new TrailEntry(
        Duration.ofNanos(Math.max(0, now - at)),
        note.step(),
        by,
        evidence,
        accuserHealth,
        memberHealth,
        roundTripMicros < 0 ? null : Duration.ofNanos(roundTripMicros * 1_000L),
        timed ? Duration.ofMillis(millis) : null,
        detail());
  }

  private String detail() {
    return switch (note) {
      case PROBED -> probe("a ping in turn");
      case VERIFIED -> probe("a ping because others accuse it");
      case SOUGHT -> probe("a ping because of a sign that its process is gone");
      case LINK_LOST -> "its connection to this node ended unexpectedly after " + time();
      case CALL_FAILED -> "a call of this application to it failed";
      case BY_ACCUSERS ->
          timer()
              + ", with "
              + count
              + " of the "
              + of
              + " accusers that shorten this time to the minimum";
      case HOST_SILENT -> timer() + ", the minimum, because not even its host answers";
      case HOST_REACHED -> timer() + ", because its host accepts connections: it may be paused";
      case TOO_FEW_TO_CONFIRM ->
          timer() + ", the minimum, because there are not enough others to confirm it";
      case AFTER_ISOLATION -> timer() + ", the minimum, again after no other member was heard";
      case REPORTED_WITH_DEATH -> "as reported together with the death";
      case ZONE_CUT_OFF ->
          "its zone is unreachable: for "
              + time()
              + " no member of it is declared dead for being silent";
      case INPUT_WAITING -> "put off " + time() + ": unread input may refute it";
      case JUST_PAUSED -> "put off " + time() + ": this process had paused";
      case ACCUSERS_FIRST -> "put off " + time() + ": the members that accuse it probe it first";
      case TOO_MANY_DEATHS -> "put off " + time() + ": too many deaths are due at once";
      case OTHER_FINAL_PROBES -> "put off " + time() + ": other final probes are under way";
      case THIS_NODE_ISOLATED -> "put off: this node hears no other member";
      case ZONE_SILENT -> "put off: its whole zone is silent";
      case IN_DOUBT ->
          "put off: this node has reason to doubt itself, and too few other members confirm it";
      case FINAL_PROBE_FAILED -> "several pings on all paths got no answer within " + time();
      case HEARD -> "a packet came from it" + afterSuspicion();
      case RELAYED -> "it answered a relay" + afterSuspicion();
      case STREAMED -> "it answered over TCP" + afterSuspicion();
      case ANSWERED_FINAL_PROBE -> "it answered the final probe" + afterSuspicion();
      case ZONE_BACK -> "its zone is heard again" + afterSuspicion();
      case RAISED -> "it refuted the suspicion itself" + afterSuspicion();
      case RAN_OUT -> "nothing refuted the suspicion, and a final probe got no answer";
      case PROVEN ->
          count == 1
              ? "its process is proven gone"
              : "its process is gone, as " + count + " members found";
      case REPLACED -> "another process answers at its address";
      case TOLD -> by + " declared it dead";
      case RETURNED -> "it answers again, " + time() + " after it had been declared dead";
      case RESTARTED -> "a new process has its id";
    };
  }

  private String probe(String why) {
    StringBuilder text = new StringBuilder(why);
    text.append(" found no answer within ").append(time());
    if (of > 0) {
      text.append("; of ").append(of).append(" relays ").append(count);
      text.append(" could not reach it, and ").append(of - count).append(" did not answer");
    }
    if (evidence != null) {
      text.append("; over TCP: ").append(evidence.sentence());
    }
    return text.toString();
  }

  private String time() {
    if (millis < 1_000) {
      return millis + " ms";
    }
    if (millis < 60_000) {
      int tenths = (millis + 50) / 100;
      return tenths / 10 + "." + tenths % 10 + " s";
    }
    int seconds = millis / 1_000;
    return seconds < 7_200 ? seconds / 60 + " min " + seconds % 60 + " s" : seconds / 3_600 + " h";
  }

  private String timer() {
    return "it has " + time() + " to show that it is alive";
  }

  private String afterSuspicion() {
    return ", " + time() + " after the suspicion arose";
  }
}
