package io.gossip.message;

import java.time.Duration;

/**
 * What a node has done with messages.
 *
 * @param published the messages that it has published
 * @param delivered the messages that it has passed to its listeners, its own included
 * @param missed how often it has reported {@link MissedMessages}
 * @param refused the messages that it has refused to publish
 * @param totalLag the sum of the {@linkplain ReceivedMessage#age() ages} of all delivered messages
 * @param recentLag the highest such age of the last one to two minutes
 * @param waiting the messages that wait for the slowest listener now
 */
public record MessageStats(
    long published,
    long delivered,
    long missed,
    long refused,
    Duration totalLag,
    Duration recentLag,
    int waiting) {}
