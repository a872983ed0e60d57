/** The instances of the cluster as targets for Prometheus. */
@NullMarked
package io.gossip.spring.prometheus;

import org.jspecify.annotations.NullMarked;
