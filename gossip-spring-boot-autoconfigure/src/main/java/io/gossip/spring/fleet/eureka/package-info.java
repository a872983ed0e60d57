/** A server for Eureka's protocol, at which applications without the starter find the members. */
@NullMarked
package io.gossip.spring.fleet.eureka;

import org.jspecify.annotations.NullMarked;
