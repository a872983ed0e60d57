/** Keeps the tests of applications out of real clusters. */
@NullMarked
package io.gossip.spring.support.isolation;

import org.jspecify.annotations.NullMarked;
