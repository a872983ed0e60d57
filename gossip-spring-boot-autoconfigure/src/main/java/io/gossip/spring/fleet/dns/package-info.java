/** A DNS server that lists the instances of services, for proxies that are not members. */
@NullMarked
package io.gossip.spring.fleet.dns;

import org.jspecify.annotations.NullMarked;
