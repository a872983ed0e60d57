package io.gossip.sim;

import io.gossip.membership.NodeId;
import io.gossip.swim.Seed;
import io.gossip.swim.SwimConfig;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/**
 * The settings with which a process starts.
 *
 * @param id its id
 * @param address its machine and port
 * @param zone its zone
 * @param state its initial state
 * @param seeds where it asks to join
 * @param config the settings of the engine
 * @param clockOffset how far its wall clock is ahead of the true time
 * @param serviceTime the processing time of one input; 0 for none
 * @param environment the processes that it belongs to, such as staging; the engine does not know it
 */
public record NodeSpec(
    NodeId id,
    InetSocketAddress address,
    String zone,
    Map<String, String> state,
    List<Seed> seeds,
    SwimConfig config,
    Duration clockOffset,
    Duration serviceTime,
    String environment) {

  /** Returns these settings with another id. */
  public NodeSpec withId(String name) {
    NodeId other = new NodeId(name);
    return new NodeSpec(
        other, address, zone, state, seeds, config, clockOffset, serviceTime, environment);
  }

  /** Returns these settings with another address. */
  public NodeSpec at(InetSocketAddress elsewhere) {
    return new NodeSpec(
        id, elsewhere, zone, state, seeds, config, clockOffset, serviceTime, environment);
  }

  /** Returns these settings with another zone. */
  public NodeSpec inZone(String name) {
    return new NodeSpec(
        id, address, name, state, seeds, config, clockOffset, serviceTime, environment);
  }

  /** Returns these settings with another initial state. */
  public NodeSpec withState(Map<String, String> initial) {
    return new NodeSpec(
        id, address, zone, initial, seeds, config, clockOffset, serviceTime, environment);
  }

  /** Returns these settings with other seeds. */
  public NodeSpec withSeeds(List<Seed> others) {
    return new NodeSpec(
        id, address, zone, state, others, config, clockOffset, serviceTime, environment);
  }

  /** Returns these settings with other settings of the engine. */
  public NodeSpec withConfig(SwimConfig numbers) {
    return new NodeSpec(
        id, address, zone, state, seeds, numbers, clockOffset, serviceTime, environment);
  }

  /** Returns these settings with a wall clock that is ahead by this much, or behind if negative. */
  public NodeSpec withClockOffset(Duration ahead) {
    return new NodeSpec(id, address, zone, state, seeds, config, ahead, serviceTime, environment);
  }

  /** Returns these settings with another processing time for each input. */
  public NodeSpec withServiceTime(Duration each) {
    return new NodeSpec(id, address, zone, state, seeds, config, clockOffset, each, environment);
  }

  /** Returns these settings for a process that must never meet those of other environments. */
  public NodeSpec inEnvironment(String name) {
    return new NodeSpec(id, address, zone, state, seeds, config, clockOffset, serviceTime, name);
  }
}
