/** The messages of a node, as the threads of the application see them. */
@NullMarked
package io.gossip.addon.messages;

import org.jspecify.annotations.NullMarked;
