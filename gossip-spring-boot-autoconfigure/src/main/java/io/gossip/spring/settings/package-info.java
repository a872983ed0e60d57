/** Properties that are set from outside, for the whole cluster. */
@NullMarked
package io.gossip.spring.settings;

import org.jspecify.annotations.NullMarked;
