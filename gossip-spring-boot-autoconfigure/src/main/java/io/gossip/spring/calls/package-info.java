/** What this application's own calls show about instances, and the choice of the least busy. */
@NullMarked
package io.gossip.spring.calls;

import org.jspecify.annotations.NullMarked;
