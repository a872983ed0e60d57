package io.gossip.fuzz;

import io.gossip.membership.Evidence;
import io.gossip.membership.NodeId;
import io.gossip.membership.ProtocolRange;
import io.gossip.wire.Header;
import io.gossip.wire.JoinMessage.Busy;
import io.gossip.wire.JoinMessage.Join;
import io.gossip.wire.JoinMessage.JoinAccepted;
import io.gossip.wire.JoinMessage.JoinRefused;
import io.gossip.wire.JoinMessage.Page;
import io.gossip.wire.JoinMessage.PageRequest;
import io.gossip.wire.Message;
import io.gossip.wire.ProbeMessage.Ack;
import io.gossip.wire.ProbeMessage.Nack;
import io.gossip.wire.ProbeMessage.Ping;
import io.gossip.wire.ProbeMessage.PingReq;
import io.gossip.wire.ProbeMessage.RelayedAck;
import io.gossip.wire.ProbeMessage.Watch;
import io.gossip.wire.ProbeMessage.WrongTarget;
import io.gossip.wire.RefusalReason;
import io.gossip.wire.RepairMessage.BucketHashes;
import io.gossip.wire.RepairMessage.Digest;
import io.gossip.wire.RepairMessage.DigestEntry;
import io.gossip.wire.RepairMessage.Fetch;
import io.gossip.wire.RepairMessage.Offer;
import io.gossip.wire.UnreachableZone;
import io.gossip.wire.Update;
import io.gossip.wire.ViewFilter;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;

/**
 * The first inputs for each fuzz target. The real writers create them, so they always have the
 * current format.
 */
public final class Seeds {

  private static final int HEADER_BEFORE_INCARNATION = 32;

  private Seeds() {}

  /**
   * Writes the inputs for one target into a folder, one file each. The arguments are the simple
   * name of the target and the folder.
   */
  public static void main(String[] arguments) throws IOException {
    Path folder = Path.of(arguments[1]);
    Files.createDirectories(folder);
    List<byte[]> seeds = all().get(arguments[0]);
    if (seeds == null) {
      throw new IllegalArgumentException("the target must be one of " + all().keySet());
    }
    for (int i = 0; i < seeds.size(); i++) {
      Files.write(folder.resolve("seed-" + i), seeds.get(i));
    }
  }

  /** Returns all inputs by the simple name of their target. */
  public static Map<String, List<byte[]>> all() {
    Map<String, List<byte[]>> seeds = new LinkedHashMap<>();
    seeds.put("PacketFuzz", packets());
    seeds.put("MessageStreamFuzz", MessageStreamFuzz.seeds());
    seeds.put("CipherFuzz", ciphers());
    seeds.put("ConfigurationFuzz", settings());
    seeds.put("EngineFuzz", engineInputs());
    seeds.put("StreamFuzz", streams());
    return seeds;
  }

  private static List<byte[]> packets() {
    List<byte[]> seeds = new ArrayList<>();
    for (Message message : messages()) {
      byte[] packet = packet(message);
      seeds.add(with(packet, 0));
      seeds.add(with(afterViewHash(packet), 1));
    }
    seeds.add(with(packet(messages().toArray(Message[]::new)), 0));
    return seeds;
  }

  private static List<byte[]> ciphers() {
    List<byte[]> seeds = new ArrayList<>();
    for (int kind = 0; kind < 4; kind++) {
      for (int kept : new int[] {0, 4, 8, 24, 31, 40, 100, 255}) {
        seeds.add(with(new byte[16], kind, kept));
      }
    }
    return seeds;
  }

  private static List<byte[]> settings() {
    String[][] texts = {
      {"AAECAwQFBgcICQoLDA0ODxAREhMUFRYXGBkaGxwdHh8=", "AAECAwQFBgcICQoLDA0ODw==", "AAE=", "===="},
      {"10.0.0.0/8", "fd00::/8", "192.0.2.7", "::ffff:10.0.0.0/104", "10.0.0.0/33", "%eth0"},
      {
        "host",
        "host:7946",
        "[::1]",
        "[fe80::1%eth0]:7946",
        "fd00::7",
        "host:",
        ":1",
        "[]",
        "[ a]",
        "a]:b:c"
      },
      {"shop-1", "größe-€", "a b", "😀"},
      {"port", "zone", "größe €", ""},
    };
    List<byte[]> seeds = new ArrayList<>();
    for (int kind = 0; kind < texts.length; kind++) {
      for (String text : texts[kind]) {
        byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        seeds.add(kind == 3 ? with(bytes, kind, 0) : with(bytes, kind));
      }
    }
    seeds.add(with(HexFormat.of().parseHex("0061d83dde000062"), 3, 255));
    seeds.add(with(HexFormat.of().parseHex("0061d83d0062"), 3, 255));
    return seeds;
  }

  private static List<byte[]> engineInputs() {
    List<byte[]> seeds = new ArrayList<>();
    for (int i = 0; i < 12; i++) {
      byte[] input = new byte[200 + 80 * i];
      new SplittableRandom(i).nextBytes(input);
      input[0] = (byte) (i % 2); // every second state machine signs
      seeds.add(input);
    }
    return seeds;
  }

  /** Returns some frames for each kind of stream, in large pieces and byte by byte. */
  private static List<byte[]> streams() {
    List<byte[]> seeds = new ArrayList<>();
    ByteArrayOutputStream frames = new ByteArrayOutputStream();
    for (Message message : messages()) {
      byte[] packet = packet(message);
      frames.writeBytes(new byte[] {0, 0, (byte) (packet.length >> 8), (byte) packet.length});
      frames.writeBytes(packet);
    }
    byte[] hello =
        HexFormat.of()
            .parseHex(
                "160301004b0100004703030000000000000000000000000000000000000000000000000000000000"
                    + "0000000000021301010000"
                    + "1c002b0003020304000a00040002001d000d00040002040300330002000000");
    for (int kind = 0; kind < 7; kind++) {
      seeds.add(with(frames.toByteArray(), kind, 255));
      seeds.add(with(frames.toByteArray(), kind, 1));
      seeds.add(with(hello, kind, 255));
      seeds.add(with(hello, kind, 3));
      seeds.add(with(HexFormat.of().parseHex("00000028475901010000000000"), kind, 7));
      seeds.add(with(HexFormat.of().parseHex("7fffffff4753"), kind, 255));
      seeds.add(with(HexFormat.of().parseHex("ffffffff4753"), kind, 255));
    }
    return seeds;
  }

  private static List<Message> messages() {
    long bob = 0x0B0B000000000002L;
    InetSocketAddress address = new InetSocketAddress(InetAddress.getLoopbackAddress(), 7946);
    List<DigestEntry> entries = List.of(new DigestEntry(bob, 4, 2));
    List<Update.Charge> charges = List.of(new Update.Charge(7, Evidence.REFUSED));
    return List.of(
        new Ping(1, bob),
        new Ack(1, 5),
        new WrongTarget(1, bob),
        new PingReq(1, bob),
        new RelayedAck(1, bob, 200),
        new Nack(1, bob),
        new Watch(1, bob),
        new Update.Alive(
            new NodeId("shop-k3v9"),
            1_767_225_600_000L,
            3,
            address,
            "eu",
            new ProtocolRange(1, 2),
            9),
        new Update.Suspect(bob, 3, charges),
        new Update.Dead(bob, 3, charges),
        new Update.Left(bob, 4),
        new Update.State(bob, 2, 3, 0, 1, List.of(new Update.Entry("port", 3, "8080"))).withHops(2),
        new Update.Refuted(bob, 5),
        new BucketHashes(4, 14, List.of(1L, -1L)),
        new Digest(0, -1, entries),
        new Fetch(entries),
        new Offer(entries),
        new ViewFilter(1, 0, -1, List.of(0L)),
        new UnreachableZone("z1", 3, 0),
        new Join(1, false, Join.SEED),
        new JoinAccepted(1, 64),
        new JoinRefused(1, RefusalReason.CONFLICT, 0, "b is alive"),
        new Busy(1, List.of(address)),
        new PageRequest(bob),
        new Page(bob));
  }

  private static byte[] packet(Message... messages) {
    return Packets.of(new Header(1, 1, Packets.CLUSTER_HASH, 7, 0, 9), List.of(messages));
  }

  private static byte[] afterViewHash(byte[] packet) {
    return Arrays.copyOfRange(packet, HEADER_BEFORE_INCARNATION, packet.length);
  }

  private static byte[] with(byte[] rest, int... first) {
    byte[] input = new byte[first.length + rest.length];
    for (int i = 0; i < first.length; i++) {
      input[i] = (byte) first[i];
    }
    System.arraycopy(rest, 0, input, first.length, rest.length);
    return input;
  }
}
