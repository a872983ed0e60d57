/** Helpers that know nothing of gossip's work, and what makes the starter a good guest. */
@NullMarked
package io.gossip.spring.support;

import org.jspecify.annotations.NullMarked;
