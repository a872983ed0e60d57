/** What people are told about this node: its phase, its report and its problems. */
@NullMarked
package io.gossip.swim.explain;

import org.jspecify.annotations.NullMarked;
