package io.gossip;

import io.gossip.crypto.FrameCipher;
import io.gossip.crypto.PacketCipher;
import io.gossip.internal.run.RunSettings;
import io.gossip.membership.Member;
import io.gossip.membership.Membership;
import io.gossip.netty.Protection;
import io.gossip.swim.SwimConfig;
import io.gossip.swim.SwimConfigBuilder;
import io.gossip.wire.Limits;
import io.gossip.wire.PacketWriter;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;

/** Converts the settings of a builder into the settings of each part of the node. */
final class BuilderValues {

  /** Bytes that a record of TLS 1.3 adds: header, content type and tag (RFC 8446, 5.2). */
  private static final int TLS_OVERHEAD = 5 + 1 + 16;

  private BuilderValues() {}

  static Protection protection(GossipNodeBuilder builder) {
    return new Protection(
        builder.allowedNetworks, builder.encryption, builder.tls, builder.signing, builder.filter);
  }

  static SwimConfig swim(GossipNodeBuilder builder) {
    SwimConfigBuilder swim = builder.swim.toBuilder();
    if (builder.cluster != null) {
      swim.cluster(builder.cluster);
    }
    // The state machine needs only the number of bytes that encryption and TLS add.
    boolean encrypts = builder.encryption != null;
    swim.datagramOverhead(encrypts ? PacketCipher.OVERHEAD : 0);
    swim.frameOverhead(
        Integer.BYTES
            + (encrypts ? FrameCipher.OVERHEAD : 0)
            + (builder.tls != null ? TLS_OVERHEAD : 0));
    SwimConfig config = swim.build();
    // A packet must have room for the largest entry of a member's state and its signature.
    int minSigned =
        Limits.MIN_DATAGRAM_BYTES + config.datagramOverhead() + PacketWriter.SIGNATURE_OVERHEAD;
    if (builder.signing != null && config.maxPacketSize() < minSigned) {
      throw new IllegalArgumentException(
          "signed records need maxPacketSize "
              + minSigned
              + " at least, but it was "
              + config.maxPacketSize());
    }
    return config;
  }

  /** Returns the settings that all runs share. Each run sets its own generation. */
  static RunSettings run(GossipNodeBuilder builder, SwimConfig swim, Map<String, String> state) {
    return new RunSettings(
        builder.id != null ? builder.id : GossipNodeBuilder.randomId(),
        0,
        builder.zone,
        state,
        swim,
        builder.seeds,
        LoopbackRule.bindHost(builder),
        builder.bindPort,
        builder.portAttempts,
        builder.address,
        builder.transport);
  }

  /** Returns the view that is shown before the first start. */
  static Membership unstarted(RunSettings settings) {
    InetSocketAddress address =
        settings.bindHost() == null
            ? new InetSocketAddress(settings.bindPort())
            : new InetSocketAddress(settings.bindHost(), settings.bindPort());
    Member self = settings.self(address);
    return new Membership(0, 0, self, List.of(self), List.of());
  }
}
