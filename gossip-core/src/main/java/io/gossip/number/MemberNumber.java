package io.gossip.number;

import io.gossip.membership.Member;
import java.time.Duration;

/**
 * A number of one member.
 *
 * @param age the time since the member has sent it, without the time on the network
 */
public record MemberNumber(Member member, double value, Duration age) {}
