/** Helpers that read the beans and properties of the application, and leave them as they are. */
@NullMarked
package io.gossip.spring.support.beans;

import org.jspecify.annotations.NullMarked;
