/** The address that a node announces, and the addresses of its seeds. */
@NullMarked
package io.gossip.internal.address;

import org.jspecify.annotations.NullMarked;
