/** Connections to the web ports of instances, which show whether they are still there. */
@NullMarked
package io.gossip.spring.loadbalancer.portcheck;

import org.jspecify.annotations.NullMarked;
