package io.gossip.swim.kernel;

import io.gossip.membership.Member;
import io.gossip.swim.Output;
import io.gossip.swim.Rule;
import io.gossip.swim.Sharing;
import io.gossip.swim.Signer;
import io.gossip.swim.SwimConfig;
import io.gossip.swim.SwimStats;
import io.gossip.swim.view.Convergence;
import io.gossip.swim.view.Dissemination;
import io.gossip.swim.view.LocalHealth;
import io.gossip.swim.view.MembershipList;
import io.gossip.swim.view.PacketOrigin;
import io.gossip.swim.view.Peer;
import io.gossip.swim.view.PeerSelector;
import io.gossip.swim.view.RoundTrips;
import io.gossip.swim.view.StateWriter;
import io.gossip.swim.view.Tombstones;
import io.gossip.swim.view.Trails;
import io.gossip.swim.view.VersionedState;
import io.gossip.wire.PacketWriter;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * What all protocols of one engine share: the view, and the means to wait, to ask and to send. A
 * part keeps the kernel, and reads what it needs from there.
 */
public final class Kernel {

  public final SwimConfig config;
  public final RandomGenerator random;
  public final Output output;
  public final SwimStats stats = new SwimStats();

  // What this node knows
  public final MembershipList list;
  public final StateWriter ownState;
  public final Tombstones tombstones;
  public final Dissemination rumors;
  public final PeerSelector selector;
  public final RoundTrips roundTrips;
  public final Trails trails;
  public final Convergence convergence;

  // How it is doing
  public final LocalHealth health;
  public final Isolation isolation;
  public final Storm storm;

  // What comes in and goes out
  public final Timers timers = new Timers();
  public final Requests requests = new Requests(this);
  public final PendingEvents events = new PendingEvents();
  public final PacketOrigin origin = new PacketOrigin();
  public final Signatures signatures;
  public final PacketSizes packetSizes;
  public final Outbox outbox;
  public final Streams streams;
  public final StreamProxy proxy;
  public final StreamPings streamPings;

  /**
   * Creates the kernel of a process whose view has only itself.
   *
   * @param signer {@code null} if the process does not sign
   */
  public Kernel(
      Member self,
      SwimConfig config,
      RandomGenerator random,
      Output output,
      Sharing sharing,
      @Nullable Signer signer,
      Outbox.PingAttachments attachments) {
    this.config = config;
    this.random = random;
    this.output = output;
    signatures = new Signatures(config, signer, origin, stats, output);
    ownState = new StateWriter(self.state());
    list = new MembershipList(signed(self, ownState.state(), signatures), sharing, 0);
    tombstones = new Tombstones(config.maxTombstones(), stats);
    rumors =
        new Dissemination(
            config.retransmitMultiplier(),
            Dissemination.RUMORS_PER_MEMBER * config.maxMembers(),
            PacketWriter::sizeOf);
    selector = new PeerSelector(list, random, config.crossZoneShare());
    roundTrips = new RoundTrips(config);
    health = new LocalHealth(config.has(Rule.LOCAL_HEALTH) ? config.maxLocalHealth() : 0);
    trails = new Trails(config, list, health, origin);
    convergence = new Convergence(list, rumors);
    isolation = new Isolation(config, 0);
    packetSizes = new PacketSizes(config);
    streams = new Streams(output);
    proxy = new StreamProxy(list, output);
    storm = new Storm(this);
    outbox = new Outbox(this, attachments);
    streamPings = new StreamPings(this);
  }

  private static Peer signed(Member self, VersionedState state, Signatures signatures) {
    long handle = self.identity().handle();
    Peer peer =
        new Peer(
            self.withState(state.version(), state.view()),
            handle,
            signatures.sign(handle, state),
            0);
    signatures.sign(peer);
    return peer;
  }
}
