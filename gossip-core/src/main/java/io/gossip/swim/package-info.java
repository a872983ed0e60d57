/**
 * The state machine of one member: SWIM failure detection with Lifeguard, dissemination by gossip,
 * anti-entropy and versioned state.
 *
 * <p>It has no thread, socket, clock or randomness of its own. Time comes in with each input of
 * {@link io.gossip.swim.engine.Swim}, effects go out through {@link io.gossip.swim.Output}.
 *
 * <p>Applications may use only the types that docs/reference/API.md lists. The others may change.
 */
@NullMarked
package io.gossip.swim;

import org.jspecify.annotations.NullMarked;
