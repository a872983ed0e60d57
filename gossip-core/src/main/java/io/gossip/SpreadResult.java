package io.gossip;

import java.time.Duration;

/**
 * The number of members that have confirmed an announcement of this node.
 *
 * @param members active members that the announcement was for
 * @param informed how many of them confirmed it
 * @param took time from the call to the last confirmation, or to the timeout
 */
public record SpreadResult(int members, int informed, Duration took) {}
