/** Sources of seeds that change, such as a table in a database. */
@NullMarked
package io.gossip.seed;

import org.jspecify.annotations.NullMarked;
