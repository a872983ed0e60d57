/** The shares of versions in the calls to their services: their storage and their endpoint. */
@NullMarked
package io.gossip.spring.traffic;

import org.jspecify.annotations.NullMarked;
