/** The history of the members, kept for a while, so that changes can be explained later. */
@NullMarked
package io.gossip.spring.actuate.history;

import org.jspecify.annotations.NullMarked;
