/** What the DNS server and the port for Eureka's clients share: their thread, and its bounds. */
@NullMarked
package io.gossip.spring.fleet.server;

import org.jspecify.annotations.NullMarked;
