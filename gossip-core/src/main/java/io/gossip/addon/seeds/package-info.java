/** Calls the sources of seeds, which may block, for the engine. */
@NullMarked
package io.gossip.addon.seeds;

import org.jspecify.annotations.NullMarked;
