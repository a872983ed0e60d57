package io.gossip.spring.message;

import io.gossip.membership.NodeId;
import io.gossip.message.MissedMessages;
import io.gossip.message.ReceivedMessage;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.springframework.context.ApplicationEvent;

/**
 * Event published when this application has missed messages, or may have. A listener should load
 * again whatever it keeps up to date by messages. The event comes on the thread of the messages,
 * before later messages of the same publisher.
 */
public final class MessagesMissedEvent extends ApplicationEvent {

  private static final long serialVersionUID = 1L;

  /** Why messages were missed. Later versions may have more reasons. */
  public enum Reason {
    /** They did not arrive within the 60 seconds for which members keep them. */
    EXPIRED,
    /** Their publisher is gone or unknown, and no member has supplied them. */
    PUBLISHER_GONE,
    /** This node was paused, stopped or out of contact, and cannot tell what was published. */
    AWAY,
    /** Their publisher is revoked. */
    REVOKED,
    /** Too many messages waited for the listeners. */
    SLOW_LISTENER,
    /** A message has arrived, but does not fit this application's record. */
    UNREADABLE,
    /** A member fell silent and has not come back. It may have published behind a cut. */
    MEMBER_LOST
  }

  private final Reason reason;
  private final transient @Nullable NodeId publisher;
  private final long count;
  private final String description;

  /** Creates the event for a report of the node. */
  public MessagesMissedEvent(Object source, MissedMessages missed) {
    super(source);
    this.reason =
        switch (missed.reason()) {
          case EXPIRED -> Reason.EXPIRED;
          case PUBLISHER_GONE -> Reason.PUBLISHER_GONE;
          case AWAY -> Reason.AWAY;
          case REVOKED -> Reason.REVOKED;
          case MEMBER_LOST -> Reason.MEMBER_LOST;
          case SLOW_LISTENER -> Reason.SLOW_LISTENER;
        };
    this.publisher = missed.publisher();
    this.count = missed.count();
    this.description = missed.description();
  }

  MessagesMissedEvent(Object source, ReceivedMessage unreadable) {
    super(source);
    this.reason = Reason.UNREADABLE;
    this.publisher = unreadable.publisher();
    this.count = 1;
    this.description = "Message " + unreadable + " cannot be read";
  }

  /** Returns why the messages were missed. */
  public Reason reason() {
    return reason;
  }

  /** Returns their publisher; empty if it is not known, or if there may be several. */
  public Optional<NodeId> publisher() {
    return Optional.ofNullable(publisher);
  }

  /** Returns how many were missed at most; 0 if that is not known. */
  public long count() {
    return count;
  }

  /** Returns what has happened, as a sentence without a full stop. */
  public String description() {
    return description;
  }

  @Override
  public String toString() {
    return "MessagesMissedEvent: " + description;
  }
}
