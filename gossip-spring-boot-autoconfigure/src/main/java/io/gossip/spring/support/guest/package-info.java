/**
 * Keeps Spring Cloud and Actuator, which the starter brings, from disturbing an application that
 * was written without them. They stay on the class path with {@code gossip.enabled=false}, so this
 * package applies then too. {@code gossip.guest.enabled=false} switches it off.
 */
@NullMarked
package io.gossip.spring.support.guest;

import org.jspecify.annotations.NullMarked;
