/** A table in the application's database as a source of seeds. */
@NullMarked
package io.gossip.spring.seeds;

import org.jspecify.annotations.NullMarked;
