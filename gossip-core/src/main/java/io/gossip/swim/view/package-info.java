/** What this node knows of the members: their records and states, and the rumors about them. */
@NullMarked
package io.gossip.swim.view;

import org.jspecify.annotations.NullMarked;
