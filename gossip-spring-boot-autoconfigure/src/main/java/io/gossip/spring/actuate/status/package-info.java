/** Lets an operator at one member set the status of any instance. */
@NullMarked
package io.gossip.spring.actuate.status;

import org.jspecify.annotations.NullMarked;
