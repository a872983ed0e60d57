package io.gossip.swim.view;

import io.gossip.swim.Rule;
import io.gossip.swim.SwimConfig;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Calculates how long to wait for a member's answer: from its own round trips, or from those of its
 * zone while it has none. Where each member is probed once in many periods, most pairs of members
 * have no measurement when one of them dies.
 */
public final class RoundTrips {

  private static final int MAX_ZONES = 1_000;

  private final long floor;
  private final long ceiling;
  private final Map<String, RoundTrip> zones = new LinkedHashMap<>();

  public RoundTrips(SwimConfig config) {
    Duration least =
        config.has(Rule.ADAPTIVE_TIMEOUT) ? config.probeTimeoutFloor() : config.probeTimeout();
    this.floor = least.toNanos();
    this.ceiling = config.probeTimeout().toNanos();
  }

  /** Adds the measured round-trip time of a member's answer. */
  public void sample(Peer peer, long nanos) {
    peer.sampleRoundTrip(nanos);
    RoundTrip zone = zones.get(peer.member.zone());
    if (zone == null && zones.size() < MAX_ZONES) {
      zone = new RoundTrip();
      zones.put(peer.member.zone(), zone);
    }
    if (zone != null) {
      zone.sample(nanos);
    }
  }

  /**
   * Returns how long to wait for this member's answer: the longest time if its zone has no
   * measurement either.
   */
  public long timeout(Peer peer) {
    RoundTrip zone = zones.get(peer.member.zone());
    return zone == null || peer.roundTrip().isMeasured()
        ? peer.roundTrip().timeout(floor, ceiling)
        : zone.timeout(floor, ceiling);
  }

  /**
   * Returns when to send a packet again whose repetition does no harm: after twice the usual round
   * trip of the member's zone.
   */
  public long repeatAfter(Peer peer) {
    RoundTrip zone = zones.get(peer.member.zone());
    return Math.min(ceiling, Math.max(floor, zone == null ? 2 * floor : 2 * zone.smoothedNanos()));
  }
}
