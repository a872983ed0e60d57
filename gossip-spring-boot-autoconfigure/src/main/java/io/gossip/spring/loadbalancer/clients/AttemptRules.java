package io.gossip.spring.loadbalancer.clients;

import io.gossip.spring.loadbalancer.portcheck.LostCalls;
import org.jspecify.annotations.Nullable;

/**
 * What is done for a call beyond the choice of its instance.
 *
 * @param repeatsUnsent whether a call that reached no server goes to another instance
 * @param retriesBroken whether a call whose connection breaks is retried, where that is harmless
 * @param lost ends the calls to vanished hosts; {@code null} to let them wait
 */
public record AttemptRules(
    boolean repeatsUnsent, boolean retriesBroken, @Nullable LostCalls lost) {}
