/**
 * Which beans a property is bound to, and whether they would take a new value. Settings and the bus
 * share it.
 */
@NullMarked
package io.gossip.spring.settings.binding;

import org.jspecify.annotations.NullMarked;
