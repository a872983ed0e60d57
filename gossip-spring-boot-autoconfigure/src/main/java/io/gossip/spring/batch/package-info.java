/** What a batch of member events consists of. */
@NullMarked
package io.gossip.spring.batch;

import org.jspecify.annotations.NullMarked;
