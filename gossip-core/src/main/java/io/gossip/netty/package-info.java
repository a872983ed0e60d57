/** The options and counters of the network side of a node, and the checks behind them. */
@NullMarked
package io.gossip.netty;

import org.jspecify.annotations.NullMarked;
