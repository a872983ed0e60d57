/** What applications read of leases, and of requests for a status. */
@NullMarked
package io.gossip.registry;

import org.jspecify.annotations.NullMarked;
