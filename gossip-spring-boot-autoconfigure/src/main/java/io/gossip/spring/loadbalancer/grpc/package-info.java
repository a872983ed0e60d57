/** Lets gRPC channels to {@code discovery:///name} follow the view. */
@NullMarked
package io.gossip.spring.loadbalancer.grpc;

import org.jspecify.annotations.NullMarked;
