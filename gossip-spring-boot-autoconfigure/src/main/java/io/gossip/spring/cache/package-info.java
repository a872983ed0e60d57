/** Local caches whose evictions reach all members. */
@NullMarked
package io.gossip.spring.cache;

import org.jspecify.annotations.NullMarked;
