package io.gossip.spring.actuate;

import io.gossip.membership.Member;
import io.gossip.membership.MemberStatus;
import io.gossip.spring.loadbalancer.calls.CalledInstance;
import io.gossip.spring.service.GossipInstance;
import io.gossip.spring.service.OutsideInstance;
import java.util.Arrays;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * Selects the members that a request asks for.
 *
 * @param zone only members of this zone, "" for those without a zone; {@code null} for any
 * @param state only members with this status; {@code null} for any
 * @param member only the member with this id; {@code null} for any
 * @param service only the instances of this service; {@code null} for any member
 * @param isTroubleFirst whether the members that need a look come first
 * @param limit greatest number of members
 */
record MemberQuery(
    @Nullable String zone,
    @Nullable MemberStatus state,
    @Nullable String member,
    @Nullable String service,
    Search search,
    boolean isTroubleFirst,
    int limit) {

  /** Number of members that are returned if the request gives no limit. */
  static final int DEFAULT_LIMIT = 100;

  /** Name that meters and counts use for the status DEAD. */
  private static final String FAILED = "FAILED";

  /**
   * Returns the status that a text names, also by its name in meters; {@code null} without a text.
   *
   * @throws IllegalArgumentException if there is no such status
   */
  static @Nullable MemberStatus state(@Nullable String text) {
    if (text == null || text.isBlank()) {
      return null;
    }
    String name = text.strip().toUpperCase(Locale.ROOT);
    try {
      return name.equals(FAILED) ? MemberStatus.DEAD : MemberStatus.valueOf(name);
    } catch (IllegalArgumentException e) {
      String names =
          Arrays.toString(MemberStatus.values()) + " or " + FAILED + ", which means DEAD";
      throw EventQuery.invalidFilter("state", "be one of " + names, text, e);
    }
  }

  /**
   * Returns the number that a text gives, and 0 for a negative one.
   *
   * @throws IllegalArgumentException if it is not a number
   */
  static int limit(@Nullable String text) {
    if (text == null || text.isBlank()) {
      return DEFAULT_LIMIT;
    }
    try {
      return Math.max(0, Integer.parseInt(text.strip()));
    } catch (NumberFormatException e) {
      throw EventQuery.invalidFilter(
          "limit", "be a number from 0 to " + Integer.MAX_VALUE, text, e);
    }
  }

  /**
   * Returns whether a text asks for the order {@code trouble}.
   *
   * @throws IllegalArgumentException if there is no such order
   */
  static boolean isTroubleFirst(@Nullable String order) {
    return switch (order == null ? "" : order.strip().toLowerCase(Locale.ROOT)) {
      case "", "id" -> false;
      case "trouble" -> true;
      default ->
          throw EventQuery.invalidFilter("order", "be id or trouble", String.valueOf(order), null);
    };
  }

  boolean selects(Member candidate, @Nullable GossipInstance instance) {
    return (zone == null || zone.equals(candidate.zone()))
        && (state == null || state == candidate.status())
        && (member == null || member.equals(candidate.id().value()))
        && (service == null || (instance != null && isAbout(instance.service().serviceId())))
        && search.finds(candidate, instance);
  }

  boolean selects(OutsideInstance candidate) {
    return isAbout(candidate.service().serviceId()) && search.finds(candidate);
  }

  /** Returns whether it asks for a service as a whole, whatever instances that has. */
  boolean selectsService(String name) {
    return isForAnyMember() && isAbout(name) && search.finds(name);
  }

  /** Of an instance of another registry or a static list, only the calls may know the address. */
  boolean selects(CalledInstance candidate) {
    return isForAnyMember()
        && isAbout(candidate.service())
        && search.finds(candidate.service() + " " + candidate.instance());
  }

  private boolean isForAnyMember() {
    return zone == null && state == null && member == null;
  }

  /** Returns whether it names no other service than this one. */
  boolean isAbout(String name) {
    return service == null || service.equalsIgnoreCase(name);
  }
}
