/** The instance of a service that owns a key. */
@NullMarked
package io.gossip.spring.owner;

import org.jspecify.annotations.NullMarked;
