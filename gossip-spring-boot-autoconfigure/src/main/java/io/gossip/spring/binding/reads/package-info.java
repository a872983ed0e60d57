/** Finds out which code of the application reads a key, and when. Not for applications. */
@NullMarked
package io.gossip.spring.binding.reads;

import org.jspecify.annotations.NullMarked;
