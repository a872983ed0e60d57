/** The sources of seeds that come with the starter: a table, and another registry. */
@NullMarked
package io.gossip.spring.seeds;

import org.jspecify.annotations.NullMarked;
