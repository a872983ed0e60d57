package io.gossip.internal.run;

import io.gossip.membership.Member;
import io.gossip.membership.MemberStatus;
import io.gossip.membership.NodeId;
import io.gossip.netty.AddressPreference;
import io.gossip.netty.TransportType;
import io.gossip.swim.Seed;
import io.gossip.swim.SwimConfig;
import io.gossip.swim.engine.Swim;
import io.gossip.wire.Protocol;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The settings of one run of a node.
 *
 * @param generation start of this run in milliseconds since 1970; greater than that of any earlier
 *     run
 * @param state the state that the node announces first; unmodifiable, ordered by key
 * @param bindHost the address to listen on; {@code null} for all addresses
 * @param bindPort the first port to try; 0 for any free port
 * @param portAttempts how many ports to try from there
 */
public record RunSettings(
    NodeId id,
    long generation,
    String zone,
    Map<String, String> state,
    SwimConfig swim,
    List<Seed> seeds,
    @Nullable InetAddress bindHost,
    int bindPort,
    int portAttempts,
    AddressPreference address,
    TransportType transport) {

  /** Returns this node as a member, as it first announces itself. */
  public Member self(InetSocketAddress advertised) {
    return new Member(
        id, generation, 0, MemberStatus.ALIVE, advertised, zone, Protocol.RANGE, 0, state);
  }

  /** Returns the same settings for another id. */
  public RunSettings named(NodeId newId) {
    return with(newId, generation, state, seeds);
  }

  /** Returns the same settings for a new run. */
  public RunSettings run(long newGeneration, Map<String, String> newState) {
    return with(id, newGeneration, newState, seeds);
  }

  /** Returns the same settings with other seeds. */
  RunSettings withSeeds(List<Seed> newSeeds) {
    return with(id, generation, state, newSeeds);
  }

  /** Checks a whole state against the limits, as {@link Swim#checkState} does. */
  public static void checkState(Map<String, String> state) {
    Swim.checkState(state);
  }

  private RunSettings with(
      NodeId id, long generation, Map<String, String> state, List<Seed> seeds) {
    return new RunSettings(
        id,
        generation,
        zone,
        state,
        swim,
        seeds,
        bindHost,
        bindPort,
        portAttempts,
        address,
        transport);
  }
}
