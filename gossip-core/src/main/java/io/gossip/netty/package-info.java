/**
 * The options and counters of the network side of a node, and the checks behind them.
 *
 * <p>Applications may use only the types that docs/reference/API.md lists. The others may change.
 */
@NullMarked
package io.gossip.netty;

import org.jspecify.annotations.NullMarked;
