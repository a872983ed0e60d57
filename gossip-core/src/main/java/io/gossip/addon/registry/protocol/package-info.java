/** The state machines of leases and of requests for a status. */
@NullMarked
package io.gossip.addon.registry.protocol;

import org.jspecify.annotations.NullMarked;
