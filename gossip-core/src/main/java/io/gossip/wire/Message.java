package io.gossip.wire;

import java.net.InetSocketAddress;
import java.util.List;

/**
 * A message from one member to another. One packet carries a {@link Header} and any number of
 * messages.
 *
 * <p>Messages identify a member by the {@linkplain io.gossip.membership.Identity#handle() handle}
 * of its identity. A nonce is 64 random bits, and the answer repeats it.
 */
public sealed interface Message
    permits Update,
        Message.Ping,
        Message.Ack,
        Message.WrongTarget,
        Message.PingReq,
        Message.RelayedAck,
        Message.Nack,
        Message.Watch,
        Message.BucketHashes,
        Message.Digest,
        Message.Fetch,
        Message.Offer,
        ViewFilter,
        UnreachableZone,
        Message.Join,
        Message.JoinAccepted,
        Message.JoinRefused,
        Message.Busy,
        Message.PageRequest,
        Message.Page,
        Message.Introduction,
        Message.IntroductionAnswer,
        Message.Range,
        Message.RangeAck,
        Message.TableRoot,
        TableEntry,
        Message.TableRequest,
        Message.TablePage,
        Message.TableQuestion,
        Message.TableAnswer,
        NumberList,
        LeaseEntry,
        LeaseSums,
        LeaseRenewals,
        StatusRequest,
        StatusAnswer {

  // Failure detection, SWIM §3 and Lifeguard

  /**
   * Asks whether the target is alive.
   *
   * @param target the member that has to answer; 0 for any receiver
   */
  record Ping(long nonce, long target) implements Message {}

  /**
   * Answers a {@link Ping}, after everything else in its packet has been applied.
   *
   * @param held version of the pinging member's state that the answering member holds; 0 for none
   */
  record Ack(long nonce, long held) implements Message {}

  /**
   * Answers a {@link Ping} that was meant for another member. The header identifies the member that
   * answers.
   */
  record WrongTarget(long nonce, long target) implements Message {}

  /** Asks a relay to ping the target. */
  record PingReq(long nonce, long target) implements Message {}

  /** A relay's answer: the target has answered the relay, in this incarnation. */
  record RelayedAck(long nonce, long target, int incarnation) implements Message {}

  /**
   * A relay's answer: the relay is alive, but the target did not answer it in time (Lifeguard's
   * nack).
   */
  record Nack(long nonce, long target) implements Message {}

  /**
   * Turns the stream that carries it into a watch link. The target keeps its end open as long as
   * its process runs, and sends a notice before it leaves. It answers as to a {@link Ping}.
   */
  record Watch(long nonce, long target) implements Message {}

  // Anti-entropy

  /**
   * The view hashes of several buckets. A bucket consists of the active members whose handles begin
   * with the number of the bucket, in their first {@code bits} bits.
   *
   * @param bits 1 to {@value Limits#BUCKET_BITS}
   * @param first number of the first of these buckets
   */
  record BucketHashes(int bits, int first, List<Long> sums) implements Message {}

  /**
   * Lists all active members that the sender knows in a range of handles: from {@code from} to
   * {@code to}, both included, compared as unsigned numbers.
   */
  record Digest(long from, long to, List<DigestEntry> entries) implements Message {}

  /** One line of a {@link Digest}, a {@link Fetch} or an {@link Offer}. */
  record DigestEntry(long handle, int incarnation, long stateVersion) {}

  /**
   * Asks for records; answered with {@link Update}s.
   *
   * @param entries the requested members, with the version of each state that the sender holds; -1
   *     if it does not know the member
   */
  record Fetch(List<DigestEntry> entries) implements Message {}

  /**
   * Lists the members about which the sender knows more than the receiver's {@link Digest} or
   * {@link ViewFilter} showed. It is used if the records are too many to be sent at once.
   *
   * @param entries active members as the sender knows them
   */
  record Offer(List<DigestEntry> entries) implements Message {}

  // Joining, over a stream

  /**
   * Asks a seed to accept the sender as a member. The {@link Update.Alive} and the state of the
   * joiner follow in the same frame.
   *
   * @param isAdditional whether the joiner has just asked another seed, which is expected to
   *     broadcast the news
   * @param via why the joiner asks at this address: {@link #SEED}, or the handle of a member that
   *     the receiver must know or be
   */
  record Join(long nonce, boolean isAdditional, long via) implements Message {
    /** Says that the address is a seed of the joiner. */
    public static final long SEED = 0;
  }

  /**
   * Tells the joiner that it was reached at its address and is a member now.
   *
   * @param members how many active members the seed knows
   */
  record JoinAccepted(long nonce, int members) implements Message {}

  /**
   * Tells the joiner that it was refused.
   *
   * @param generation for {@link RefusalReason#STALE_GENERATION}: the generation that the joiner
   *     must exceed; with CONFLICT that of the other process; otherwise 0
   * @param detail explanation for people, at most 256 bytes of UTF-8
   */
  record JoinRefused(long nonce, RefusalReason reason, long generation, String detail)
      implements Message {}

  /** Tells the joiner that the seed is too busy, and which other addresses it can ask instead. */
  record Busy(long nonce, List<InetSocketAddress> alternatives) implements Message {}

  /**
   * Asks for the next page of active members: those with handles above {@code after}, compared as
   * unsigned numbers; 0 for the first page.
   */
  record PageRequest(long after) implements Message {}

  /**
   * Begins a page of members, whose {@link Update}s follow in the same frame.
   *
   * @param last handle of the last member on the page; 0 if no page follows
   */
  record Page(long last) implements Message {}

  /**
   * Asks a process at a remembered address whether it belongs to the sender's cluster.
   *
   * @param address the address that the sender announces
   * @param members handles of members that the sender knows, active or departed
   * @param seeds the addresses to which its seeds have just been resolved
   */
  record Introduction(
      long nonce, InetSocketAddress address, List<Long> members, List<InetSocketAddress> seeds)
      implements Message {

    /** Returns whether an address can be sent. A name server may give any, such as 0.0.0.0. */
    public static boolean mayHave(InetSocketAddress seed) {
      return MessageRules.address(seed) == null;
    }
  }

  /** Answers an {@link Introduction} with what the two processes have in common. */
  record IntroductionAnswer(long nonce, Proof proof) implements Message {}

  // Range broadcast

  /**
   * Asks the receiver to pass the news of this packet on to the members of its region with handles
   * from {@code from} to {@code to}, both included, compared as unsigned numbers. A receiver
   * outside the range only tells the member {@code from}, and does not answer.
   *
   * @param members how many members the sender knows in the range, without the receiver
   * @param waitMillis how long the sender waits for the number of members reached; 0 if it does not
   *     need it
   */
  record Range(long nonce, long from, long to, int members, int waitMillis) implements Message {}

  /**
   * Answers a {@link Range}.
   *
   * @param reached how many members of the range are known to have the news, the sender included
   */
  record RangeAck(long nonce, RangeStatus status, int reached) implements Message {}

  // Tables

  /** The sum of the {@linkplain TableEntry#hash hashes} of all entries in the sender's table. */
  record TableRoot(TableName table, long sum) implements Message {}

  /**
   * Asks for the entries with hashes from {@code from} to {@code to}, both included, compared as
   * unsigned numbers.
   *
   * @param held the hashes in this range that the sender has already
   */
  record TableRequest(TableName table, long nonce, long from, long to, List<Long> held)
      implements Message {
    /** Returns a request that asks for no entries, but only for the root. */
    public static TableRequest forRoot(TableName table, long nonce) {
      return new TableRequest(table, nonce, 0, 0, List.of());
    }

    /** Returns whether this request asks only for the root. */
    public boolean isForRoot() {
      return to == 0;
    }
  }

  /**
   * Answers a {@link TableRequest}, behind the entries in the same packet.
   *
   * @param last the hash up to which the request is answered
   * @param sum as in {@link TableRoot}
   * @param isWhole {@code false} if the sender may still lack entries itself, or does not hold the
   *     table
   */
  record TablePage(TableName table, long nonce, long last, long sum, boolean isWhole)
      implements Message {}

  /** Asks what the application of a member does with the entry that has this hash. */
  record TableQuestion(TableName table, long nonce, long hash) implements Message {}

  /**
   * Answers a {@link TableQuestion}.
   *
   * @param detail the reason for people; may be empty
   */
  record TableAnswer(TableName table, long nonce, EntryUse use, String detail) implements Message {}
}
