/** The search for Spring Cloud's Config Server in the cluster. */
@NullMarked
package io.gossip.spring.otherregistry.config;

import org.jspecify.annotations.NullMarked;
