/** The values of {@link io.gossip.Settings}. */
@NullMarked
package io.gossip.setting;

import org.jspecify.annotations.NullMarked;
