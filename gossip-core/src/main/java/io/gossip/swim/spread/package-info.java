/** The ways in which news reaches all members: broadcasts, gossip and repairs. */
@NullMarked
package io.gossip.swim.spread;

import org.jspecify.annotations.NullMarked;
