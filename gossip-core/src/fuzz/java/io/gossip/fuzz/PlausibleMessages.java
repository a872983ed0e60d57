package io.gossip.fuzz;

import io.gossip.membership.Evidence;
import io.gossip.membership.Identity;
import io.gossip.membership.Member;
import io.gossip.membership.NodeId;
import io.gossip.membership.ProtocolRange;
import io.gossip.wire.EntryUse;
import io.gossip.wire.Fields;
import io.gossip.wire.JoinMessage.Busy;
import io.gossip.wire.JoinMessage.Introduction;
import io.gossip.wire.JoinMessage.IntroductionAnswer;
import io.gossip.wire.JoinMessage.Join;
import io.gossip.wire.JoinMessage.JoinAccepted;
import io.gossip.wire.JoinMessage.JoinRefused;
import io.gossip.wire.JoinMessage.Page;
import io.gossip.wire.JoinMessage.PageRequest;
import io.gossip.wire.LeaseEntry;
import io.gossip.wire.LeaseRenewals;
import io.gossip.wire.LeaseSums;
import io.gossip.wire.Limits;
import io.gossip.wire.Message;
import io.gossip.wire.MessageType;
import io.gossip.wire.NumberList;
import io.gossip.wire.ProbeMessage.Ack;
import io.gossip.wire.ProbeMessage.Nack;
import io.gossip.wire.ProbeMessage.Ping;
import io.gossip.wire.ProbeMessage.PingReq;
import io.gossip.wire.ProbeMessage.RelayedAck;
import io.gossip.wire.ProbeMessage.Watch;
import io.gossip.wire.ProbeMessage.WrongTarget;
import io.gossip.wire.Proof;
import io.gossip.wire.RangeMessage.Range;
import io.gossip.wire.RangeMessage.RangeAck;
import io.gossip.wire.RangeStatus;
import io.gossip.wire.RefusalReason;
import io.gossip.wire.RepairMessage.BucketHashes;
import io.gossip.wire.RepairMessage.Digest;
import io.gossip.wire.RepairMessage.DigestEntry;
import io.gossip.wire.RepairMessage.Fetch;
import io.gossip.wire.RepairMessage.Offer;
import io.gossip.wire.StatusAnswer;
import io.gossip.wire.StatusRequest;
import io.gossip.wire.TableEntry;
import io.gossip.wire.TableMessage.TableAnswer;
import io.gossip.wire.TableMessage.TablePage;
import io.gossip.wire.TableMessage.TableQuestion;
import io.gossip.wire.TableMessage.TableRequest;
import io.gossip.wire.TableMessage.TableRoot;
import io.gossip.wire.TableName;
import io.gossip.wire.UnreachableZone;
import io.gossip.wire.Update;
import io.gossip.wire.ViewFilter;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Creates messages that look valid, mostly about existing members, from the choices of an input.
 */
final class PlausibleMessages {

  private static final String[] NAMES = {"self", "b", "c", "d", "e", "f"};
  private static final String[] ZONES = {"", "", "z1", "z2"};

  private final Member self;
  private final List<InetSocketAddress> addresses;

  /** The nonce of the last request that this node sent. The node accepts answers to it. */
  long lastNonce;

  /** The current handle of this node. It changes if the node begins a new generation. */
  long selfHandle;

  /** The signer of the messages; {@code null} if no member signs. */
  private final @Nullable FuzzSigner signer;

  PlausibleMessages(Member self, List<InetSocketAddress> addresses, boolean signs) {
    this.self = self;
    this.addresses = addresses;
    this.selfHandle = self.identity().handle();
    Map<Long, String> names = new HashMap<>();
    for (String name : NAMES) {
      names.put(new Identity(new NodeId(name), self.generation()).handle(), name);
    }
    this.signer = signs ? new FuzzSigner(names) : null;
  }

  /** Returns the handle of the member with this number. Packets come from these members. */
  long handle(int number) {
    return number == 0
        ? selfHandle
        : new Identity(new NodeId(NAMES[number % NAMES.length]), self.generation()).handle();
  }

  Message message(Choices choices) {
    Message message = unsigned(choices);
    return signer == null ? message : signer.sign(choices, message);
  }

  /** Returns the record of a joiner. */
  Update.Alive joiner(Choices choices) {
    Update.Alive record = alive(choices);
    return signer == null ? record : (Update.Alive) signer.sign(choices, record);
  }

  private Message unsigned(Choices choices) {
    MessageType type = choices.of(MessageType.values());
    return switch (type) {
      case PING -> new Ping(nonce(choices), choices.below(2) == 0 ? 0 : anyHandle(choices));
      case ACK -> new Ack(nonce(choices), version(choices));
      case WRONG_TARGET -> new WrongTarget(nonce(choices), anyHandle(choices));
      case PING_REQ -> new PingReq(nonce(choices), anyHandle(choices));
      case RELAYED_ACK -> new RelayedAck(nonce(choices), anyHandle(choices), incarnation(choices));
      case NACK -> new Nack(nonce(choices), anyHandle(choices));
      case WATCH -> new Watch(nonce(choices), anyHandle(choices));
      case ALIVE -> alive(choices);
      case SUSPECT ->
          new Update.Suspect(anyHandle(choices), incarnation(choices), charges(choices, 1));
      case DEAD -> new Update.Dead(anyHandle(choices), incarnation(choices), charges(choices, 0));
      case LEFT -> new Update.Left(anyHandle(choices), incarnation(choices));
      case STATE -> state(choices);
      case REFUTED -> new Update.Refuted(anyHandle(choices), incarnation(choices));
      case BUCKET_HASHES -> sums(choices);
      case DIGEST -> digest(choices);
      case FETCH -> new Fetch(entries(choices, -1));
      case VIEW_FILTER ->
          new ViewFilter(nonce(choices), 0, anyHandle(choices), List.of(choices.nextLong()));
      case UNREACHABLE_ZONE ->
          new UnreachableZone(choices.of(ZONES), choices.below(8), age(choices));
      case OFFER -> new Offer(entries(choices, 0));
      case JOIN ->
          new Join(nonce(choices), false, choices.below(2) == 0 ? Join.SEED : anyHandle(choices));
      case JOIN_ACCEPTED -> new JoinAccepted(nonce(choices), choices.next());
      case JOIN_REFUSED ->
          new JoinRefused(
              nonce(choices), choices.of(RefusalReason.values()), generation(choices), "");
      case BUSY -> new Busy(nonce(choices), List.of(address(choices), address(choices)));
      case PAGE_REQUEST -> new PageRequest(choices.below(3) == 0 ? 0 : anyHandle(choices));
      case PAGE -> new Page(choices.below(3) == 0 ? 0 : anyHandle(choices));
      case INTRODUCTION ->
          new Introduction(
              nonce(choices),
              address(choices),
              List.of(anyHandle(choices)),
              List.of(address(choices)));
      case INTRODUCTION_ANSWER ->
          new IntroductionAnswer(nonce(choices), choices.of(Proof.values()));
      case RANGE ->
          new Range(
              nonce(choices), 0, anyHandle(choices), choices.below(3), 100 * choices.below(3));
      case RANGE_ACK ->
          new RangeAck(nonce(choices), choices.of(RangeStatus.values()), choices.next());
      case NUMBER_LIST ->
          new NumberList(
              choices.below(2) == 0,
              incarnation(choices),
              age(choices),
              List.of(
                  new NumberList.Line(anyHandle(choices), List.of((short) choices.nextLong()))));
      case TABLE_ROOT -> new TableRoot(choices.of(TableName.values()), choices.nextLong());
      case TABLE_ENTRY ->
          new TableEntry(
              choices.of(TableName.values()),
              choices.of(NAMES),
              choices.below(3) == 0 ? null : choices.of(ZONES),
              age(choices),
              choices.of(NAMES),
              List.of(),
              null);
      case TABLE_REQUEST ->
          new TableRequest(
              choices.of(TableName.values()), nonce(choices), 0, anyHandle(choices), List.of());
      case TABLE_QUESTION ->
          new TableQuestion(choices.of(TableName.values()), nonce(choices), choices.nextLong());
      case LEASE_ENTRY ->
          new LeaseEntry(
              choices.of(NAMES),
              choices.nextLong() & Limits.MAX_STAMP,
              choices.nextLong() & 3,
              (int) choices.nextLong() & 3,
              Fields.of(Map.of("a", choices.of(NAMES))),
              null);
      case LEASE_SUMS ->
          new LeaseSums((int) choices.nextLong() & Integer.MAX_VALUE, List.of(choices.nextLong()));
      case LEASE_RENEWALS -> new LeaseRenewals(List.of(LeaseEntry.hashOfKey(choices.of(NAMES))));
      case STATUS_REQUEST ->
          new StatusRequest(
              nonce(choices), anyHandle(choices), nonce(choices), "UP", choices.of(NAMES), null);
      case STATUS_ANSWER -> new StatusAnswer(nonce(choices), nonce(choices), false);
      case TABLE_ANSWER ->
          new TableAnswer(
              choices.of(TableName.values()),
              nonce(choices),
              choices.of(EntryUse.values()),
              choices.of(NAMES));
      case TABLE_PAGE ->
          new TablePage(
              choices.of(TableName.values()),
              nonce(choices),
              anyHandle(choices),
              choices.nextLong(),
              choices.below(2) == 0);
    };
  }

  private static long age(Choices choices) {
    return Limits.MAX_AGE_MILLIS >>> choices.below(64);
  }

  private long nonce(Choices choices) {
    return choices.below(4) == 0 ? choices.nextLong() : lastNonce;
  }

  private long anyHandle(Choices choices) {
    int number = choices.below(NAMES.length + 2);
    if (number < NAMES.length) {
      return handle(number);
    }
    return number == NAMES.length ? -1 : choices.nextLong() | 1;
  }

  private static int incarnation(Choices choices) {
    return switch (choices.below(6)) {
      case 0, 1 -> 0;
      case 2 -> choices.next();
      case 3 -> -1;
      case 4 -> -2;
      default -> (int) choices.nextLong();
    };
  }

  private long generation(Choices choices) {
    return switch (choices.below(6)) {
      case 0, 1, 2 -> self.generation();
      case 3 -> self.generation() + choices.next() - 100;
      case 4 -> self.generation() + 365L * 24 * 3_600_000;
      default -> Limits.MAX_GENERATION;
    };
  }

  private static long version(Choices choices) {
    return switch (choices.below(4)) {
      case 0 -> 0;
      case 1 -> Limits.MAX_STATE_VERSION;
      default -> choices.next();
    };
  }

  InetSocketAddress address(Choices choices) {
    return addresses.get(choices.below(addresses.size()));
  }

  private Update.Alive alive(Choices choices) {
    String name = choices.of(NAMES);
    return new Update.Alive(
        new NodeId(name),
        generation(choices),
        incarnation(choices),
        address(choices),
        choices.of(ZONES),
        choices.below(8) == 0
            ? new ProtocolRange(3, 4)
            : new ProtocolRange(1, 1 + choices.below(2)),
        version(choices));
  }

  private List<Update.Charge> charges(Choices choices, int least) {
    Map<Long, Update.Charge> charges = new LinkedHashMap<>();
    for (int i = least + choices.below(4); i > 0; i--) {
      long accuser = anyHandle(choices);
      charges.put(accuser, new Update.Charge(accuser, choices.of(Evidence.values())));
    }
    return List.copyOf(charges.values());
  }

  private Update.State state(Choices choices) {
    long from = choices.below(2) == 0 ? 0 : choices.next();
    List<Update.Entry> entries = new ArrayList<>();
    long version = from;
    for (int i = choices.below(4); i >= 0; i--) {
      version += 1 + choices.below(3);
      String value = choices.below(4) == 0 ? null : "v" + choices.next();
      entries.add(new Update.Entry("k" + i, version, value));
    }
    long target = choices.below(3) == 0 ? version + choices.below(3) : 0;
    long purged = choices.below((int) Math.min(version, 200));
    return new Update.State(anyHandle(choices), from, version, target, purged, entries);
  }

  private static BucketHashes sums(Choices choices) {
    int bits = 1 + choices.below(Limits.BUCKET_BITS);
    List<Long> sums = new ArrayList<>();
    for (int i = 0; i < 1 << bits; i++) {
      sums.add(i < 4 ? choices.nextLong() : 0L);
    }
    return new BucketHashes(bits, 0, sums);
  }

  private Digest digest(Choices choices) {
    List<DigestEntry> entries = new ArrayList<>(entries(choices, 0));
    entries.sort((a, b) -> Long.compareUnsigned(a.handle(), b.handle()));
    return new Digest(0, -1, entries);
  }

  private List<DigestEntry> entries(Choices choices, int least) {
    Map<Long, DigestEntry> entries = new LinkedHashMap<>();
    for (int i = choices.below(6); i > 0; i--) {
      long handle = anyHandle(choices);
      long version = choices.below(4) == 0 ? least : version(choices);
      entries.put(handle, new DigestEntry(handle, incarnation(choices), version));
    }
    return List.copyOf(entries.values());
  }
}
