/** A service that others find by its name. */
@NullMarked
package io.gossip.samples.stock;

import org.jspecify.annotations.NullMarked;
