/** The numbers of members: collected and broadcast in rounds, and never repaired. */
@NullMarked
package io.gossip.addon.numbers.protocol;

import org.jspecify.annotations.NullMarked;
