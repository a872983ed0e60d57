/** Messages that the members of a cluster publish to each other. */
@NullMarked
package io.gossip.message;

import org.jspecify.annotations.NullMarked;
