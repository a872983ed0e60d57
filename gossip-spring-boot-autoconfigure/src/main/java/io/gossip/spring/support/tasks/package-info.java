/** Work that is done later: once for many triggers, or on a thread of its own. */
@NullMarked
package io.gossip.spring.support.tasks;

import org.jspecify.annotations.NullMarked;
