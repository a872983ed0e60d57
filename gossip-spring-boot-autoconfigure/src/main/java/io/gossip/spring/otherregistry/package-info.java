/**
 * Life beside the client of another registry, such as Eureka or Consul, and the search for the
 * Config Server. Nothing but its configurations depends on it.
 */
@NullMarked
package io.gossip.spring.otherregistry;

import org.jspecify.annotations.NullMarked;
