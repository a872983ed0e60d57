/** Messages in datagrams, to and from members whose version has no message streams. No I/O. */
@NullMarked
package io.gossip.addon.messages.protocol.journal;

import org.jspecify.annotations.NullMarked;
