package io.gossip.spring.actuate;

import io.gossip.membership.Problem;
import io.gossip.spring.calls.CalledInstances;
import io.gossip.spring.damping.FlapScores;
import io.gossip.spring.explain.CallReasons;
import io.gossip.spring.message.MessageCounts;
import io.gossip.spring.quarantine.Quarantine;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * What the endpoint shows of this application's own findings.
 *
 * @param scores {@code null} if flap damping is off
 * @param quarantine {@code null} if no calls are watched
 */
public record Explanations(
    Supplier<List<Problem>> problems,
    CallReasons reasons,
    @Nullable FlapScores scores,
    @Nullable Quarantine quarantine,
    Supplier<MessageCounts> messages,
    CalledInstances calls) {}
