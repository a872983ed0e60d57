/** Published messages: one numbered log for each publisher, which all members keep and repair. */
@NullMarked
package io.gossip.swim.journal;

import org.jspecify.annotations.NullMarked;
