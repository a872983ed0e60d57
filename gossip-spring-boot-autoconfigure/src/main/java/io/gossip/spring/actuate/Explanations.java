package io.gossip.spring.actuate;

import io.gossip.membership.Problem;
import io.gossip.spring.actuate.explain.CallReasons;
import io.gossip.spring.loadbalancer.calls.CalledInstance;
import io.gossip.spring.loadbalancer.damping.FlapScores;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * What the endpoint shows of this application's own findings.
 *
 * @param scores {@code null} if flap damping is off
 */
public record Explanations(
    Supplier<List<Problem>> problems,
    CallReasons reasons,
    @Nullable FlapScores scores,
    Supplier<MessageCounts> messages,
    Supplier<List<CalledInstance>> calls) {}
