/** The table of settings: who may write it, its limits and its listeners. */
@NullMarked
package io.gossip.addon.settings;

import org.jspecify.annotations.NullMarked;
