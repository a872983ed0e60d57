package io.gossip.fuzz;

import io.gossip.crypto.Key;
import io.gossip.membership.Identity;
import io.gossip.membership.NodeId;
import io.gossip.netty.Protection;
import io.gossip.swim.Seed;
import io.gossip.swim.engine.Swim;
import io.gossip.wire.Header;
import io.gossip.wire.Limits;
import io.gossip.wire.PacketWriter;
import io.gossip.wire.Protocol;
import io.gossip.wire.Update;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Base64;
import java.util.List;
import java.util.Map;

/**
 * Uses any text as a setting: as a key, network, seed or id, or as key and value of the state. The
 * text must be accepted, or refused with an {@link IllegalArgumentException}. An accepted setting
 * must be usable.
 *
 * <p>The first byte of an input selects the setting. The rest is the text.
 */
public final class ConfigurationFuzz {

  private static final int DEFAULT_PORT = 7946;

  private ConfigurationFuzz() {}

  /** The method that Jazzer calls with each input. */
  public static void fuzzerTestOneInput(byte[] input) {
    Choices choices = new Choices(input);
    int kind = choices.below(5);
    String text = kind == 3 && choices.next() > 127 ? choices.utf16() : choices.text();
    try {
      switch (kind) {
        case 0 -> key(text);
        case 1 -> Protection.check(List.of(text));
        case 2 -> seed(text);
        case 3 -> name(text);
        default -> Swim.checkState(Map.of(text, text));
      }
    } catch (IllegalArgumentException e) {
      FuzzFailure.unless(e.getMessage() != null, "refused without a message");
    }
  }

  private static void key(String text) {
    Key key = Key.ofBase64(text);
    FuzzFailure.unless(
        key.equals(Key.of(Base64.getDecoder().decode(text))) && !key.toString().contains(text),
        "not the key that was written");
  }

  private static void seed(String text) {
    Seed seed = Seed.parse(text, DEFAULT_PORT);
    Seed again = Seed.parse(seed.toString(), 1);
    FuzzFailure.unless(again.equals(seed), "'" + text + "' is " + seed + ", and that is " + again);
  }

  /** Checks that an accepted id can be announced. */
  private static void name(String text) {
    NodeId id = new NodeId(text);
    FuzzFailure.unless(new Identity(id, 1).handle() != 0, "no handle");
    PacketWriter writer = new PacketWriter(Limits.MIN_DATAGRAM_BYTES);
    writer.begin(new Header(1, 0, Packets.CLUSTER_HASH, 1, 0, 0), Limits.MIN_DATAGRAM_BYTES);
    InetSocketAddress address =
        new InetSocketAddress(InetAddress.getLoopbackAddress(), DEFAULT_PORT);
    try {
      writer.add(new Update.Alive(id, 1, 0, address, "", Protocol.RANGE, 0));
    } catch (IllegalArgumentException e) {
      throw new FuzzFailure("a name that cannot be announced", e);
    }
  }
}
