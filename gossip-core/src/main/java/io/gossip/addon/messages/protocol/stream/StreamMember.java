package io.gossip.addon.messages.protocol.stream;

import io.gossip.membership.Member;
import io.gossip.wire.OwnerKey;
import org.jspecify.annotations.Nullable;

/**
 * A member, as far as message streams need it.
 *
 * @param key checks its signatures; {@code null} if it does not sign
 */
public record StreamMember(long handle, Member member, @Nullable OwnerKey key) {

  /** The key of a member's state that says that it wants messages. */
  public static final String LISTENS = "gossip.listens";

  /** The key under which a publisher names its last message while it cannot reach a listener. */
  public static final String UNDELIVERED = "gossip.undelivered";

  /** Returns whether a member wants messages over streams. */
  public static boolean listens(Member member) {
    return member.state().containsKey(LISTENS);
  }

  boolean isActive() {
    return member.status().isActive();
  }

  /** Returns the number under {@link #UNDELIVERED}; 0 if there is none. */
  public long undelivered() {
    String number = member.state().get(UNDELIVERED);
    return number != null && isActive() && number.matches("[0-9]{1,18}")
        ? Long.parseLong(number)
        : 0;
  }
}
