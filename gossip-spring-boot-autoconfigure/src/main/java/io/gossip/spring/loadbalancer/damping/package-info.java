/** Flap damping: endpoints that fail and return too often are called last. */
@NullMarked
package io.gossip.spring.loadbalancer.damping;

import org.jspecify.annotations.NullMarked;
