package io.gossip.spring.service;

import org.jspecify.annotations.Nullable;

/** The reasons why a caller does not call an instance, in the order in which they are checked. */
public enum Avoidance {
  /** Its member has left or was declared dead. */
  DEPARTED,
  /** Its member, or the certificate of its member, is revoked. */
  REVOKED,
  /** Its status is not UP. */
  NOT_UP,
  /** It has no port. */
  NO_PORT,
  /** Its weight is 0. */
  NO_WEIGHT,
  /** It gets only the requests of its lane. */
  IN_LANE,
  /** It is the caller itself, which does not want to call itself. */
  SELF,
  /** Another registry or discovery client selects for this caller, and does not list it. */
  UNLISTED,
  /** Calls of this application have failed at it lately. */
  QUARANTINED,
  /** Only another registry knows it, and its address accepts no connections. */
  CLOSED,
  /** Its member is suspected, alone or with its whole zone. */
  SUSPECTED,
  /** It has failed and returned often. */
  FLAPPING,
  /** The least busy choice prefers other instances, and gives it only trial calls. */
  PASSED_OVER;

  /** Returns why no application calls this instance; {@code null} if it can be called. */
  public static @Nullable Avoidance byAllCallers(GossipInstance instance) {
    ServiceRecord service = instance.service();
    if (!instance.member().status().isActive()) {
      return DEPARTED;
    }
    if (service.status() != ServiceStatus.UP) {
      return NOT_UP;
    }
    if (service.port() <= 0) {
      return NO_PORT;
    }
    return service.weight() <= 0 ? NO_WEIGHT : null;
  }
}
