package io.gossip.spring.otherregistry.registration;

import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * An application's entry in Eureka, as its client or the server has it.
 *
 * @param override the status that was set at the server; UNKNOWN if there is none
 * @param changed when the client changed the entry last, by the client's clock
 */
record EurekaEntry(String status, String override, long changed, Map<String, String> metadata) {

  /**
   * Returns the status by which an operator keeps calls away; {@code null} if there is none. A DOWN
   * or STARTING only repeats what the client has reported up to a minute ago. It hides an override,
   * which holds again as soon as the client reports UP.
   */
  @Nullable String heldBackAs() {
    if (status.equals("OUT_OF_SERVICE")) {
      return status;
    }
    return status.equals("UP") || override.equals("UP") || override.equals("UNKNOWN")
        ? null
        : override;
  }

  /**
   * Returns whether an operator has set UP after the client reported this other status. An earlier
   * override does not count: the server lets the next DOWN of the client replace it.
   */
  boolean isForcedUpAgainst(EurekaEntry own) {
    return status.equals("UP")
        && override.equals("UP")
        && !own.status.equals("UP")
        && changed >= own.changed;
  }
}
