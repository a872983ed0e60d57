package io.gossip.spring.loadbalancer.damping;

import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * How often a member has failed and returned lately, as a score.
 *
 * @param score sum of the penalties for its returns: 1000, 500 or 250 each, see {@link FlapScores};
 *     it halves with each half-life
 * @param dampedFor how much longer the member is called last; {@code null} if it is not damped
 */
public record FlapScore(double score, @Nullable Duration dampedFor) {}
