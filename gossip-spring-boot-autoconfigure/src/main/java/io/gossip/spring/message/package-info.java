/** Records that one application publishes, and the event listeners of all receive. */
@NullMarked
package io.gossip.spring.message;

import org.jspecify.annotations.NullMarked;
