package io.gossip.spring.actuate.explain;

import io.gossip.spring.service.Avoidance;
import org.jspecify.annotations.Nullable;

/**
 * An instance that this application does not call.
 *
 * @param service name of its service
 * @param member id of its member, or {@code host:port} if only another registry knows it
 * @param uri where it would be called; {@code null} without a port
 * @param reason the kind of reason
 * @param because the words that follow "not called because"
 */
public record NotCalled(
    String service, String member, @Nullable String uri, Avoidance reason, String because) {}
