package io.gossip.swim.members;

import io.gossip.swim.Output;
import io.gossip.swim.SwimConfig;
import io.gossip.swim.SwimStats;
import java.util.random.RandomGenerator;

/** What all parts of one state machine share. */
public record EngineContext(
    SwimConfig config,
    MembershipList list,
    Dissemination rumors,
    PendingEvents pendingEvents,
    SwimStats stats,
    RandomGenerator random,
    Timers timers,
    PendingPings pings,
    Output output) {}
