/** UDP and TCP on one port and one event loop, with Netty. */
@NullMarked
package io.gossip.internal.io;

import org.jspecify.annotations.NullMarked;
