/** The numbers of members: collected and broadcast in rounds, and never repaired. */
@NullMarked
package io.gossip.swim.numbers;

import org.jspecify.annotations.NullMarked;
