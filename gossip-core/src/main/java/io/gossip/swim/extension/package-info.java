/** The interface through which add-ons use the engine. */
@NullMarked
package io.gossip.swim.extension;

import org.jspecify.annotations.NullMarked;
