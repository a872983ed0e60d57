package io.gossip.spring.loadbalancer.calls;

import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * An instance in quarantine, from its first failed call until trial calls have shown that it works.
 *
 * @param error what went wrong last
 * @param rest how long it is still avoided at least; zero if that depends on calls, and {@code
 *     null} if it may be called
 * @param failingFor the time since the quarantine began; {@code null} until trials have confirmed
 *     it
 */
public record QuarantinedInstance(
    String error, @Nullable Duration rest, @Nullable Duration failingFor) {}
