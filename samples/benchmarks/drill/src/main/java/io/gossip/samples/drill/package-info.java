/** The application that runs on each host of the drill. */
@NullMarked
package io.gossip.samples.drill;

import org.jspecify.annotations.NullMarked;
