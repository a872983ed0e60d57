/** The calls of listeners, in order and away from the I/O thread. */
@NullMarked
package io.gossip.internal.delivery;

import org.jspecify.annotations.NullMarked;
