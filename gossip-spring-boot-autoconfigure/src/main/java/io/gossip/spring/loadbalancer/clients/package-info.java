/**
 * What Spring Cloud's clients need to repeat a call that was not sent, to end one that is lost, and
 * to leave calls to fixed hosts alone.
 */
@NullMarked
package io.gossip.spring.loadbalancer.clients;

import org.jspecify.annotations.NullMarked;
