/**
 * Instances that other registries know, such as Eureka or Consul, in addition to those of the
 * cluster.
 */
@NullMarked
package io.gossip.spring.otherregistry.instances;

import org.jspecify.annotations.NullMarked;
