/** Approximate numbers that the applications of a cluster share. */
@NullMarked
package io.gossip.spring.number;

import org.jspecify.annotations.NullMarked;
