/** What a member answers to callers that are no members: Eureka's clients, DNS and Prometheus. */
@NullMarked
package io.gossip.spring.fleet;

import org.jspecify.annotations.NullMarked;
