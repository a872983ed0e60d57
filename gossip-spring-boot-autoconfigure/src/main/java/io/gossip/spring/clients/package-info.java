/**
 * What Spring Cloud's clients need to repeat a call that was not sent, and to end one that is lost.
 */
@NullMarked
package io.gossip.spring.clients;

import org.jspecify.annotations.NullMarked;
