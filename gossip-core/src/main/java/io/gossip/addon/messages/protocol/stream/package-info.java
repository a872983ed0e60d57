/** The logs of messages, and the streams that bring them to listeners. No I/O. */
@NullMarked
package io.gossip.addon.messages.protocol.stream;

import org.jspecify.annotations.NullMarked;
