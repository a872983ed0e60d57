package io.gossip.spring.loadbalancer.calls;

import org.jspecify.annotations.Nullable;

/**
 * An instance that this application has called lately.
 *
 * @param service name of its service
 * @param instance id of its member; host and port for an instance of another registry
 * @param calls calls that began
 * @param failed calls that ended with an error, or with status 429 or 5xx
 * @param forgotten calls whose end was not reported in time
 * @param underWay calls that have not ended
 * @param answerMillis the recent time until the headers of its answers; {@code null} before the
 *     first one
 * @param phi how unlikely it is that its waiting calls have no answer yet, as a negative logarithm
 *     to base 10, from 0 to 100; {@code null} if waiting calls are not judged
 */
public record CalledInstance(
    String service,
    String instance,
    long calls,
    long failed,
    long forgotten,
    int underWay,
    @Nullable Double answerMillis,
    @Nullable Double phi) {}
