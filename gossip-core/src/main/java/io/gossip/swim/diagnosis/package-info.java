/** Tells people what is wrong at this node. Nothing here changes what the node does. */
@NullMarked
package io.gossip.swim.diagnosis;

import org.jspecify.annotations.NullMarked;
