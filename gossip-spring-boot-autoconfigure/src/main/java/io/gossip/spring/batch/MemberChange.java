package io.gossip.spring.batch;

import io.gossip.membership.Member;
import io.gossip.membership.MembershipEvent;
import io.gossip.spring.transition.TransitionType;
import org.jspecify.annotations.Nullable;

/**
 * One change of a member.
 *
 * @param kind what happened
 * @param member the member after the change
 */
public record MemberChange(Kind kind, Member member) {

  /** What happened. The most serious kinds come first. */
  public enum Kind {
    /** The member was declared dead. */
    FAILED("failed"),
    /** The member did not answer and is under suspicion. */
    SUSPECTED("became suspect"),
    /** The member left on purpose. */
    LEFT("left"),
    /** The member is new, or is back after it failed or left. */
    JOINED("joined"),
    /** A new process has the id of the member. The old one was not suspected before. */
    RESTARTED("restarted"),
    /** The member was under suspicion and showed that it is alive. */
    RECOVERED("recovered"),
    /** The state, address or zone of the member changed. */
    UPDATED("changed"),
    /** The member had failed or left, and is now forgotten. */
    EVICTED("expired");

    private final String verb;

    Kind(String verb) {
      this.verb = verb;
    }

    String verb() {
      return verb;
    }
  }

  /**
   * Returns the change that an event reports.
   *
   * @return {@code null} if the event is about this node, or about more than one member
   */
  public static @Nullable MemberChange of(MembershipEvent event) {
    Kind kind = kind(event);
    return kind == null ? null : new MemberChange(kind, event.member());
  }

  private static @Nullable Kind kind(MembershipEvent event) {
    return switch (TransitionType.of(event)) {
      case JOINED -> Kind.JOINED;
      case UPDATED -> Kind.UPDATED;
      case RESTARTED -> Kind.RESTARTED;
      case SUSPECTED -> Kind.SUSPECTED;
      case RECOVERED -> Kind.RECOVERED;
      case FAILED -> Kind.FAILED;
      case LEFT -> Kind.LEFT;
      case FORGOTTEN -> Kind.EVICTED;
      default -> null;
    };
  }
}
