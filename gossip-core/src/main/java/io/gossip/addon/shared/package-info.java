/** What the protocols of several add-ons need. */
@NullMarked
package io.gossip.addon.shared;

import org.jspecify.annotations.NullMarked;
