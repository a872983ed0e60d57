package io.gossip.spring.actuate;

import io.gossip.spring.actuate.explain.CallReasons;
import io.gossip.spring.loadbalancer.calls.CallTable;
import io.gossip.spring.loadbalancer.damping.FlapScores;
import io.gossip.spring.service.Shares;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * What the endpoint shows of this application's own findings.
 *
 * @param scores {@code null} if flap damping is off
 * @param calls {@code null} without the load balancer
 */
public record Explanations(
    Supplier<List<GossipDescriptor.Problem>> problems,
    CallReasons reasons,
    @Nullable FlapScores scores,
    Supplier<MessageCounts> messages,
    @Nullable CallTable calls,
    Shares.Source shares) {}
