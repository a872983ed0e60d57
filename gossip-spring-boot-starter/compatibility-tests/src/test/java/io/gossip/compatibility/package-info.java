/**
 * Compares this version with the released one, whose jars {@link io.gossip.compatibility.Version}
 * finds.
 */
@NullMarked
package io.gossip.compatibility;

import org.jspecify.annotations.NullMarked;
