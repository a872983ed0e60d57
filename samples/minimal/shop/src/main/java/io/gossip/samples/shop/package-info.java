/** A service that calls the stock by its name. */
@NullMarked
package io.gossip.samples.shop;

import org.jspecify.annotations.NullMarked;
