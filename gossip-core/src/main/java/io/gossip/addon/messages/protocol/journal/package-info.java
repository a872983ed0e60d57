/** Published messages: one numbered log for each publisher, which all members keep and repair. */
@NullMarked
package io.gossip.addon.messages.protocol.journal;

import org.jspecify.annotations.NullMarked;
