package io.gossip.spring.actuate;

import java.util.Map;

/** A bean with which an add-on adds details to the health indicator {@code gossip}. */
public interface AddOnHealth {

  /** Returns the details by name; none while there is nothing to tell. */
  Map<String, ?> healthDetails();
}
