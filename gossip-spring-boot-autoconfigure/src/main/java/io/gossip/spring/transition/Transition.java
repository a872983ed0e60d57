package io.gossip.spring.transition;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Something that happened to a member or to this node, as text. Its size is limited, whatever other
 * members send: it contains only texts, and long ones are cut. Control characters are replaced by
 * blanks.
 *
 * @param type the kind of transition
 * @param member id of the member concerned, at most {@value #MAX_NAME} characters; this node if no
 *     other member is concerned
 * @param zone zone of the member, or the zone concerned; empty if there is none
 * @param service name of the service that the member offers; {@code null} if it offers none
 * @param reason the reason or a description, as a sentence without a full stop, at most {@value
 *     #MAX_REASON} characters
 * @param by ids of the members that accused it, at most {@value #MAX_BY}; the reason says how many
 *     more there were
 */
public record Transition(
    TransitionType type,
    String member,
    String zone,
    @Nullable String service,
    String reason,
    List<String> by) {

  static final int MAX_NAME = 255;
  static final int MAX_REASON = 300;
  static final int MAX_BY = 8;

  /** Cuts texts that are too long. */
  public Transition {
    member = text(member, MAX_NAME);
    zone = text(zone, MAX_NAME);
    service = service == null ? null : text(service, MAX_NAME);
    reason = text(reason, MAX_REASON);
    by = by.stream().limit(MAX_BY).map(name -> text(name, MAX_NAME)).toList();
  }

  private static String text(String given, int max) {
    String text = given.length() <= max ? given : cut(given, max);
    for (int i = 0; i < text.length(); i++) {
      if (Character.isISOControl(text.charAt(i))) {
        return text.replaceAll("\\p{Cntrl}|[\\x80-\\x9f]", " ");
      }
    }
    return text;
  }

  /** Cuts a text without leaving half of a surrogate pair at its end. */
  private static String cut(String given, int max) {
    int end = max - 1;
    return given.substring(0, Character.isHighSurrogate(given.charAt(end - 1)) ? end - 1 : end)
        + "…";
  }
}
