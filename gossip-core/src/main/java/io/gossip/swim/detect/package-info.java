/** The failure detector: probes and suspicions, and the rules by which news changes the view. */
@NullMarked
package io.gossip.swim.detect;

import org.jspecify.annotations.NullMarked;
