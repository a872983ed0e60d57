package io.gossip.spring.registry;

import java.util.Map;

/**
 * An application's entry in Eureka, as its client or the server has it.
 *
 * @param override the status that was set at the server; UNKNOWN if there is none
 * @param changed when the client changed the entry last, by the client's clock
 */
record EurekaEntry(String status, String override, long changed, Map<String, String> metadata) {

  /**
   * Returns whether an operator keeps calls away. A DOWN without an override only repeats what the
   * client has reported up to a minute ago.
   */
  boolean isHeldBack() {
    return status.equals("OUT_OF_SERVICE")
        || (!status.equals("UP") && !status.equals("UNKNOWN") && status.equals(override));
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
