/** Changes single properties of beans while other threads use them. */
@NullMarked
package io.gossip.spring.settings.live;

import org.jspecify.annotations.NullMarked;
