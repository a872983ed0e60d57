package io.gossip.message;

import io.gossip.membership.NodeId;
import org.jspecify.annotations.Nullable;

/**
 * The news that a listener has missed messages, or may have. Whatever it keeps up to date by
 * messages has to be loaded again.
 *
 * @param reason why they were missed
 * @param publisher their publisher; {@code null} if it is not known, or if there may be several
 * @param count how many were missed at most; 0 if that is not known
 */
public record MissedMessages(Reason reason, @Nullable NodeId publisher, long count) {

  /** Why messages were missed. Later versions may have more reasons. */
  public enum Reason {
    /**
     * They did not arrive while members kept them: for 60 seconds, or until their buffers were
     * full.
     */
    EXPIRED,
    /** Their publisher is gone or unknown, and no member has supplied them. */
    PUBLISHER_GONE,
    /** This node was paused, stopped or out of contact, and cannot tell what was published. */
    AWAY,
    /** This listener was a whole buffer behind. */
    SLOW_LISTENER,
    /** Their publisher is revoked. */
    REVOKED,
    /**
     * A member fell silent, and is now forgotten or replaced. It may have gone on behind a cut, and
     * published there.
     */
    MEMBER_LOST
  }

  /** Returns what has happened, as a sentence without a full stop. */
  public String description() {
    String what =
        (count == 0 ? "Messages" : count == 1 ? "1 message" : "Up to " + count + " messages")
            + (publisher == null ? "" : " of " + publisher);
    return switch (reason) {
      case EXPIRED -> what + " did not arrive within 60 s, or before newer ones filled the buffer";
      case PUBLISHER_GONE -> what + " did not arrive, and the publisher is gone or unknown";
      case AWAY ->
          "Messages may have been missed while this node was paused, stopped or out of contact";
      case MEMBER_LOST -> what + " may have been published after that member fell silent";
      case SLOW_LISTENER -> what + " did not fit into the queue of a slow listener";
      case REVOKED -> what + " had to be dropped, because that member is revoked";
    };
  }
}
