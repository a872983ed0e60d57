package io.gossip.wire;

import io.gossip.membership.Evidence;
import io.gossip.membership.NodeId;
import io.gossip.membership.ProtocolRange;
import io.gossip.wire.JoinMessage.Busy;
import io.gossip.wire.JoinMessage.Introduction;
import io.gossip.wire.JoinMessage.IntroductionAnswer;
import io.gossip.wire.JoinMessage.Join;
import io.gossip.wire.JoinMessage.JoinAccepted;
import io.gossip.wire.JoinMessage.JoinRefused;
import io.gossip.wire.JoinMessage.Page;
import io.gossip.wire.JoinMessage.PageRequest;
import io.gossip.wire.ProbeMessage.Ack;
import io.gossip.wire.ProbeMessage.Nack;
import io.gossip.wire.ProbeMessage.Ping;
import io.gossip.wire.ProbeMessage.PingReq;
import io.gossip.wire.ProbeMessage.RelayedAck;
import io.gossip.wire.ProbeMessage.Watch;
import io.gossip.wire.ProbeMessage.WrongTarget;
import io.gossip.wire.RangeMessage.Range;
import io.gossip.wire.RangeMessage.RangeAck;
import io.gossip.wire.RepairMessage.BucketHashes;
import io.gossip.wire.RepairMessage.Digest;
import io.gossip.wire.RepairMessage.DigestEntry;
import io.gossip.wire.RepairMessage.Fetch;
import io.gossip.wire.RepairMessage.Offer;
import io.gossip.wire.TableMessage.TableAnswer;
import io.gossip.wire.TableMessage.TablePage;
import io.gossip.wire.TableMessage.TableQuestion;
import io.gossip.wire.TableMessage.TableRequest;
import io.gossip.wire.TableMessage.TableRoot;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * One message of each type, as the golden vectors of docs/contributing/PROTOCOL.md have them, and
 * more.
 */
final class Samples {

  static final long CLUSTER = Header.clusterHash("default");
  static final long NONCE = 0x0102030405060708L;
  static final long ALICE = 0xA11CE00000000001L;
  static final long BOB = 0x0B0B000000000002L;

  /** A small header: incarnation 0, no flags. */
  static final Header HEADER = new Header(1, 0, CLUSTER, ALICE, 0, 0x1122334455667788L);

  /** A header with the largest value in each field. */
  static final Header LARGEST_HEADER = new Header(255, 255, CLUSTER, -1, -1, -1);

  static final InetSocketAddress IPV4 = address("192.0.2.7", 7946);
  static final InetSocketAddress IPV6 = address("2001:db8::7", 65_535);

  static final Update.Alive ALIVE =
      new Update.Alive(
          new NodeId("shop-k3v9x2aq"),
          1_790_000_000_000L,
          3,
          IPV4,
          "eu-1a",
          new ProtocolRange(1, 2),
          300);

  static final LeaseEntry LEASE =
      new LeaseEntry("A/1", 200, 2, 90, Fields.of(Map.of("port", "80")), null);
  static final StatusRequest STATUS = new StatusRequest(2, BOB, 1, "UP", "ops", null);

  private Samples() {}

  /** One of each type, in the order of the types. */
  static List<Message> oneOfEach() {
    return List.of(
        new Ping(NONCE, BOB),
        new Ack(NONCE, 5),
        new WrongTarget(NONCE, BOB),
        new PingReq(NONCE, BOB),
        new RelayedAck(NONCE, BOB, 200),
        new Nack(NONCE, BOB),
        new Watch(NONCE, BOB),
        ALIVE,
        new Update.Suspect(
            BOB,
            3,
            List.of(
                new Update.Charge(ALICE, Evidence.SILENT),
                new Update.Charge(7, Evidence.UNRESPONSIVE))),
        new Update.Dead(BOB, 3, List.of(new Update.Charge(ALICE, Evidence.REFUSED))),
        new Update.Left(BOB, 4),
        new Update.State(
            BOB,
            2,
            6,
            0,
            1,
            List.of(
                new Update.Entry("port", 3, "8080"),
                new Update.Entry("canary", 5, null),
                new Update.Entry("label", 6, "größe €"))),
        new Update.Refuted(BOB, 5),
        new BucketHashes(4, 14, List.of(1L, -1L)),
        new Digest(0, -1, List.of(new DigestEntry(BOB, 4, 0), new DigestEntry(ALICE, -1, 300))),
        new Fetch(List.of(new DigestEntry(BOB, 4, 2), new DigestEntry(ALICE, 0, -1))),
        new Offer(List.of(new DigestEntry(ALICE, 5, 0), new DigestEntry(BOB, 200, 7))),
        ViewFilter.of(
            NONCE, 0, -1, new long[] {ViewHash.of(ALICE, 5, 0), ViewHash.of(BOB, 200, 7)}),
        new UnreachableZone("eu/c", 9, 120_000),
        new Join(NONCE, false, Join.SEED),
        new JoinAccepted(NONCE, 64),
        new JoinRefused(NONCE, RefusalReason.UNREACHABLE, 0, "no answer from 192.0.2.7:7946"),
        new Busy(NONCE, List.of(IPV4, IPV6)),
        new PageRequest(BOB),
        new Page(ALICE),
        new Introduction(NONCE, IPV4, List.of(ALICE, BOB), List.of(IPV6)),
        new IntroductionAnswer(NONCE, Proof.SEED),
        new Range(NONCE, BOB, ALICE, 7, 3_000),
        new RangeAck(NONCE, RangeStatus.DONE, 8),
        new NumberList(false, 7, 150, List.of(NumberList.Line.of(BOB, List.of(412.0, Double.NaN)))),
        new TableRoot(TableName.SETTINGS, 9),
        SETTING,
        new TableRequest(TableName.SETTINGS, 1, 0, -1, List.of(9L)),
        new TablePage(TableName.REVOCATIONS, 1, -1, 9, true),
        new TableQuestion(TableName.SETTINGS, 1, 9),
        new TableAnswer(TableName.SETTINGS, 1, EntryUse.REFUSED, "no"),
        LEASE,
        new LeaseSums(60, List.of(LEASE.hash())),
        new LeaseRenewals(List.of(LeaseEntry.hashOfKey("A/1"))),
        STATUS,
        new StatusAnswer(2, 1, true));
  }

  static final TableEntry SETTING =
      new TableEntry(TableName.SETTINGS, "limit", "4", 100, "alice", List.of(), null)
          .next("5", 200, "bob");

  static final OwnerKey OWNER = new OwnerKey(ascending(OwnerKey.BYTES), true);
  static final Signature SIGNATURE = new Signature(ascending(Signature.BYTES));

  /**
   * Returns the updates that can be signed, with their signatures, by the names of their vectors.
   */
  static Map<String, Update> signed() {
    Map<String, Update> signed = new LinkedHashMap<>();
    signed.put(
        "SIGNED_ALIVE",
        new Update.Alive(
            ALIVE.id(),
            ALIVE.generation(),
            ALIVE.incarnation(),
            ALIVE.address(),
            ALIVE.zone(),
            ALIVE.protocol(),
            ALIVE.stateVersion(),
            OWNER,
            SIGNATURE));
    signed.put(
        "SIGNED_SUSPECT",
        new Update.Suspect(
            BOB,
            3,
            List.of(
                new Update.Charge(ALICE, Evidence.SILENT),
                new Update.Charge(7, Evidence.UNRESPONSIVE, SIGNATURE))));
    signed.put("SIGNED_LEFT", new Update.Left(BOB, 4, SIGNATURE));
    signed.put(
        "SIGNED_STATE",
        new Update.State(BOB, 2, 3, 0, 1, List.of(new Update.Entry("port", 3, "8080")), SIGNATURE));
    signed.put(
        "STATE_AFTER_HOPS",
        new Update.State(BOB, 2, 3, 0, 1, List.of(new Update.Entry("port", 3, "8080")))
            .withHops(2));
    signed.put("SIGNED_REFUTED", new Update.Refuted(BOB, 5, SIGNATURE));
    return signed;
  }

  private static byte[] ascending(int length) {
    byte[] bytes = new byte[length];
    for (int i = 0; i < length; i++) {
      bytes[i] = (byte) i;
    }
    return bytes;
  }

  static InetSocketAddress address(String literal, int port) {
    try {
      return new InetSocketAddress(InetAddress.getByName(literal), port);
    } catch (UnknownHostException e) {
      throw new AssertionError(literal, e);
    }
  }
}
