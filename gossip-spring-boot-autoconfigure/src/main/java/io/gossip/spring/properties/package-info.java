/** All properties of the starter, and the checks that concern them all. */
@NullMarked
package io.gossip.spring.properties;

import org.jspecify.annotations.NullMarked;
