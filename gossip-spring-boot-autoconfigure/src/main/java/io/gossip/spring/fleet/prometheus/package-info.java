/** The instances of the cluster as targets for Prometheus. */
@NullMarked
package io.gossip.spring.fleet.prometheus;

import org.jspecify.annotations.NullMarked;
