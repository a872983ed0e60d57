package io.gossip.wire;

import io.gossip.membership.Evidence;
import io.gossip.membership.Member;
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
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;

/** Creates messages of every type and size that the protocol allows, from a seed. */
public final class RandomMessages {

  private static final String[] LETTERS = {"a", "Z", "7", "-", "ß", "€", "語", "😀"};

  private final SplittableRandom random;

  /** Creates a generator with this seed. */
  public RandomMessages(long seed) {
    random = new SplittableRandom(seed);
  }

  Header header() {
    return new Header(
        random.nextInt(1, 256),
        random.nextInt(256),
        Samples.CLUSTER,
        random.nextLong(),
        incarnation(),
        random.nextLong());
  }

  Message message() {
    return message(any(MessageType.values()));
  }

  /** Returns a message of this type. */
  public Message message(MessageType type) {
    return switch (type) {
      case PING -> new Ping(random.nextLong(), random.nextLong());
      case ACK -> new Ack(random.nextLong(), version());
      case WRONG_TARGET -> new WrongTarget(random.nextLong(), random.nextLong());
      case WATCH -> new Watch(random.nextLong(), handle());
      case PING_REQ -> new PingReq(random.nextLong(), handle());
      case RELAYED_ACK -> new RelayedAck(random.nextLong(), handle(), incarnation());
      case NACK -> new Nack(random.nextLong(), handle());
      case ALIVE -> alive();
      case SUSPECT -> new Update.Suspect(handle(), incarnation(), charges(1));
      case DEAD -> new Update.Dead(handle(), incarnation(), charges(0));
      case LEFT -> new Update.Left(handle(), incarnation(), signature());
      case STATE -> state();
      case REFUTED -> new Update.Refuted(handle(), incarnation(), signature());
      case BUCKET_HASHES -> bucketHashes();
      case DIGEST -> digest();
      case FETCH -> new Fetch(entries(-1));
      case VIEW_FILTER ->
          new ViewFilter(
              random.nextLong(),
              random.nextLong() >>> 1,
              -1,
              random.longs(1 + random.nextInt(20)).boxed().toList());
      case UNREACHABLE_ZONE ->
          new UnreachableZone(
              text(1, Member.MAX_ZONE_BYTES),
              random.nextInt(Integer.MAX_VALUE),
              random.nextLong(Limits.MAX_AGE_MILLIS + 1));
      case OFFER -> new Offer(entries(0));
      case JOIN -> new Join(random.nextLong(), random.nextBoolean(), random.nextLong());
      case JOIN_ACCEPTED -> new JoinAccepted(random.nextLong(), random.nextInt() >>> 1);
      case JOIN_REFUSED ->
          new JoinRefused(
              random.nextLong(),
              any(RefusalReason.values()),
              random.nextLong(Limits.MAX_GENERATION + 1),
              text(0, Limits.DETAIL_BYTES));
      case BUSY -> new Busy(random.nextLong(), addresses());
      case PAGE_REQUEST -> new PageRequest(random.nextLong());
      case PAGE -> new Page(random.nextLong());
      case INTRODUCTION ->
          new Introduction(
              random.nextLong(),
              address(),
              random.longs(random.nextInt(9)).boxed().toList(),
              addresses());
      case INTRODUCTION_ANSWER -> new IntroductionAnswer(random.nextLong(), any(Proof.values()));
      case RANGE ->
          new Range(
              random.nextLong(),
              random.nextLong() >>> 1,
              random.nextLong() | Long.MIN_VALUE,
              rangeNumber(),
              rangeNumber());
      case RANGE_ACK -> new RangeAck(random.nextLong(), any(RangeStatus.values()), rangeNumber());
      case NUMBER_LIST ->
          new NumberList(
              random.nextBoolean(),
              random.nextInt(),
              random.nextLong(Limits.MAX_AGE_MILLIS),
              List.of(
                  NumberList.Line.of(
                      random.nextLong() | 1,
                      random.doubles(random.nextInt(5), -1e9, 1e9).boxed().toList())));
      case TABLE_ROOT -> new TableRoot(table(), random.nextLong());
      case TABLE_ENTRY -> tableEntry();
      case TABLE_REQUEST ->
          new TableRequest(
              table(),
              random.nextLong(),
              random.nextLong(),
              -1,
              random.longs(random.nextInt(Limits.TABLE_HASHES + 1)).boxed().toList());
      case TABLE_QUESTION -> new TableQuestion(table(), random.nextLong(), random.nextLong());
      case LEASE_ENTRY ->
          new LeaseEntry(
              text(1, 64),
              random.nextLong(Limits.MAX_STAMP),
              random.nextInt(300),
              random.nextInt(300),
              Fields.of(Map.of(text(0, 64), text(0, 256))),
              signature());
      case LEASE_SUMS ->
          new LeaseSums(rangeNumber(), random.longs(random.nextInt(64)).boxed().toList());
      case LEASE_RENEWALS -> new LeaseRenewals(random.longs(random.nextInt(64)).boxed().toList());
      case STATUS_REQUEST ->
          new StatusRequest(
              random.nextLong(),
              handle(),
              random.nextLong(),
              text(0, Limits.KEY_BYTES),
              text(0, Limits.ORIGIN_BYTES),
              signature());
      case STATUS_ANSWER ->
          new StatusAnswer(random.nextLong(), random.nextLong(), random.nextBoolean());
      case TABLE_ANSWER ->
          new TableAnswer(
              table(),
              random.nextLong(),
              any(EntryUse.values()),
              "x".repeat(random.nextInt(Limits.TABLE_DETAIL_BYTES + 1)));
      case TABLE_PAGE ->
          new TablePage(
              table(),
              random.nextLong(),
              random.nextLong(),
              random.nextLong(),
              random.nextBoolean());
    };
  }

  private int rangeNumber() {
    return Limits.MAX_RANGE_NUMBER >>> random.nextInt(22);
  }

  private Update.Alive alive() {
    int min = random.nextInt(1, 256);
    Signature signature = signature();
    return new Update.Alive(
        new NodeId(text(1, NodeId.MAX_BYTES)),
        random.nextLong(Limits.MAX_GENERATION + 1),
        incarnation(),
        address(),
        text(0, 64),
        new ProtocolRange(min, random.nextInt(min, 256)),
        version(),
        signature == null ? null : new OwnerKey(bytes(OwnerKey.BYTES), random.nextBoolean()),
        signature);
  }

  /** Returns a signature, or {@code null} for an unsigned message. */
  private @Nullable Signature signature() {
    return random.nextBoolean() ? null : new Signature(bytes(Signature.BYTES));
  }

  private byte[] bytes(int length) {
    byte[] bytes = new byte[length];
    random.nextBytes(bytes);
    return bytes;
  }

  private Update.State state() {
    long from = random.nextLong(1L << 40);
    List<Update.Entry> entries = new ArrayList<>();
    long version = from;
    int bytes = 0;
    for (int i = random.nextInt(1, Limits.STATE_KEYS + 1); i > 0; i--) {
      String key = i + "/" + text(0, 16);
      String value = random.nextInt(4) == 0 ? null : text(0, 200);
      bytes += Utf8.length(key) + (value == null ? 0 : Utf8.length(value));
      if (bytes > Limits.STATE_BYTES) {
        break;
      }
      version += random.nextInt(1, 5);
      entries.add(new Update.Entry(key, version, value));
    }
    boolean reset = random.nextBoolean();
    long target = reset ? version + random.nextInt(3) : 0;
    return new Update.State(
        handle(),
        from,
        version,
        target,
        random.nextLong(version),
        entries,
        signature(),
        random.nextInt(256));
  }

  private BucketHashes bucketHashes() {
    int bits = random.nextInt(1, Limits.BUCKET_BITS + 1);
    int first = random.nextInt(1 << bits);
    List<Long> sums = new ArrayList<>();
    for (int i = random.nextInt(1, Math.min(64, (1 << bits) - first) + 1); i > 0; i--) {
      sums.add(random.nextLong());
    }
    return new BucketHashes(bits, first, sums);
  }

  private Digest digest() {
    List<DigestEntry> entries = entries(0);
    entries.sort((a, b) -> Long.compareUnsigned(a.handle(), b.handle()));
    if (entries.isEmpty()) {
      return new Digest(5, 5, entries);
    }
    return new Digest(entries.get(0).handle(), entries.get(entries.size() - 1).handle(), entries);
  }

  private List<DigestEntry> entries(long leastVersion) {
    List<DigestEntry> entries = new ArrayList<>();
    for (int i = random.nextInt(60); i > 0; i--) {
      long version = random.nextInt(5) == 0 ? leastVersion : version();
      entries.add(new DigestEntry(handle(), incarnation(), version));
    }
    entries.sort(Comparator.comparingLong(DigestEntry::stateVersion));
    return entries;
  }

  private List<Update.Charge> charges(int least) {
    List<Update.Charge> charges = new ArrayList<>();
    for (int i = random.nextInt(least, Limits.CHARGES + 1); i > 0; i--) {
      charges.add(new Update.Charge(handle(), any(Evidence.values()), signature()));
    }
    return charges;
  }

  private List<InetSocketAddress> addresses() {
    List<InetSocketAddress> addresses = new ArrayList<>();
    for (int i = random.nextInt(Limits.ALTERNATIVES + 1); i > 0; i--) {
      addresses.add(address());
    }
    return addresses;
  }

  private InetSocketAddress address() {
    int port = random.nextInt(1, 65_536);
    return random.nextBoolean()
        ? Samples.address("10.1." + random.nextInt(256) + "." + random.nextInt(256), port)
        : Samples.address("2001:db8::" + Integer.toHexString(random.nextInt(0x10000)), port);
  }

  private <T> T any(T[] values) {
    return values[random.nextInt(values.length)];
  }

  private long handle() {
    return random.nextLong() | 1;
  }

  private int incarnation() {
    return random.nextInt() >>> random.nextInt(32);
  }

  private long version() {
    return random.nextLong(Limits.MAX_STATE_VERSION + 1) >>> random.nextInt(56);
  }

  private String text(int leastLetters, int maxBytes) {
    StringBuilder text = new StringBuilder();
    int bytes = 0;
    for (int i = random.nextInt(leastLetters, maxBytes / 4 + 1); i > 0; i--) {
      String letter = any(LETTERS);
      bytes += Utf8.length(letter);
      text.append(bytes <= maxBytes ? letter : "");
    }
    return text.toString();
  }

  private TableName table() {
    return random.nextBoolean() ? TableName.SETTINGS : TableName.REVOCATIONS;
  }

  private TableEntry tableEntry() {
    TableEntry entry =
        new TableEntry(table(), "key" + random.nextInt(9), null, 0, "first", List.of(), null);
    for (int i = random.nextInt(7); i > 0; i--) {
      entry =
          entry.next(
              "ä".repeat(random.nextInt(440)), random.nextLong(Limits.MAX_STAMP / 2), "writer" + i);
    }
    return entry.withSignature(random.nextBoolean() ? Samples.SIGNATURE : null);
  }
}
