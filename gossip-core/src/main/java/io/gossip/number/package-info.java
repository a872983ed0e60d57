/** The values of {@link io.gossip.Numbers}. */
@NullMarked
package io.gossip.number;

import org.jspecify.annotations.NullMarked;
