/** Tells operators why an instance is not called, and what is wrong in this application. */
@NullMarked
package io.gossip.spring.actuate.explain;

import org.jspecify.annotations.NullMarked;
