/** One run of a node: it connects the engine with the sockets, and is replaced after an error. */
@NullMarked
package io.gossip.internal.run;

import org.jspecify.annotations.NullMarked;
