package io.gossip.spring.service;

import java.util.List;

/**
 * The change of one service, as its callers see it.
 *
 * @param serviceId name of the service
 * @param added instances that can be called now and could not be called before, or not at this
 *     address
 * @param removed instances that can no longer be called, or not at this address, as they were
 *     before the change
 * @param instances all instances that can be called now, ordered by instance id
 */
public record ServiceChange(
    String serviceId,
    List<GossipInstance> added,
    List<GossipInstance> removed,
    List<GossipInstance> instances) {}
