package io.gossip.spring.actuate.history;

import io.gossip.spring.transition.Transition;
import java.time.Instant;

/**
 * A transition with its number and its time.
 *
 * @param sequence number of the transition, from 1 without gaps; never used again in this process
 * @param at when this node noticed it
 * @param transition what happened
 */
public record RecordedTransition(long sequence, Instant at, Transition transition) {}
