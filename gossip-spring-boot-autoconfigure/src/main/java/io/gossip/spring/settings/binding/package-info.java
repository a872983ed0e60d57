/** Settings as properties, and whether a new object can be bound with them. */
@NullMarked
package io.gossip.spring.settings.binding;

import org.jspecify.annotations.NullMarked;
