package io.gossip.wire;

import java.net.InetSocketAddress;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A message on the stream of a join or an introduction. */
public sealed interface JoinMessage extends Message {

  /**
   * Asks a seed to accept the sender as a member. The {@link Update.Alive} and the state of the
   * joiner follow in the same frame.
   *
   * @param isAdditional whether the joiner has just asked another seed, which is expected to
   *     broadcast the news
   * @param via why the joiner asks at this address: {@link #SEED}, or the handle of a member that
   *     the receiver must know or be
   */
  record Join(long nonce, boolean isAdditional, long via) implements JoinMessage {

    /** Says that the address is a seed of the joiner. */
    public static final long SEED = 0;

    private static final int ADDITIONAL = 0x41;
    private static final int VIA = 0x56;

    static Join read(ByteSource in) throws MalformedPacketException {
      return new Join(
          in.int64(), in.skipMarker(ADDITIONAL), in.skipMarker(VIA) ? in.int64() : SEED);
    }

    @Override
    public void write(ByteSink to) {
      to.int64(nonce);
      if (isAdditional) {
        to.int8(ADDITIONAL);
      }
      to.int8(VIA).int64(via);
    }
  }

  /**
   * Tells the joiner that it was reached at its address and is a member now.
   *
   * @param members how many active members the seed knows
   */
  record JoinAccepted(long nonce, int members) implements JoinMessage {

    static JoinAccepted read(ByteSource in) throws MalformedPacketException {
      return new JoinAccepted(in.int64(), (int) in.varint(Integer.MAX_VALUE));
    }

    @Override
    public void write(ByteSink to) {
      to.int64(nonce).varint(members);
    }

    @Override
    public @Nullable String violation() {
      return members < 0 ? "a negative count of members" : null;
    }
  }

  /**
   * Tells the joiner that it was refused.
   *
   * @param generation for {@link RefusalReason#STALE_GENERATION}: the generation that the joiner
   *     must exceed; with CONFLICT that of the other process; otherwise 0
   * @param detail explanation for people, at most 256 bytes of UTF-8
   */
  record JoinRefused(long nonce, RefusalReason reason, long generation, String detail)
      implements JoinMessage {

    static JoinRefused read(ByteSource in) throws MalformedPacketException {
      return new JoinRefused(
          in.int64(),
          RefusalReason.ofCode(in.int8()),
          in.varint(Limits.MAX_GENERATION),
          in.text(Limits.DETAIL_BYTES));
    }

    @Override
    public void write(ByteSink to) {
      to.int64(nonce).int8(reason.code()).varint(generation).text(detail);
    }

    @Override
    public @Nullable String violation() {
      return MessageRules.first(
          MessageRules.generation(generation), MessageRules.text(detail, Limits.DETAIL_BYTES));
    }
  }

  /** Tells the joiner that the seed is too busy, and which other addresses it can ask instead. */
  record Busy(long nonce, List<InetSocketAddress> alternatives) implements JoinMessage {

    static Busy read(ByteSource in) throws MalformedPacketException {
      return new Busy(in.int64(), in.addresses(Limits.ALTERNATIVES));
    }

    @Override
    public void write(ByteSink to) {
      to.int64(nonce).addresses(alternatives);
    }

    @Override
    public @Nullable String violation() {
      return MessageRules.addresses(alternatives, Limits.ALTERNATIVES, "alternatives");
    }
  }

  /**
   * Asks for the next page of active members: those with handles above {@code after}, compared as
   * unsigned numbers; 0 for the first page.
   */
  record PageRequest(long after) implements JoinMessage {

    static PageRequest read(ByteSource in) throws MalformedPacketException {
      return new PageRequest(in.int64());
    }

    @Override
    public void write(ByteSink to) {
      to.int64(after);
    }
  }

  /**
   * Begins a page of members, whose {@link Update}s follow in the same frame.
   *
   * @param last handle of the last member on the page; 0 if no page follows
   */
  record Page(long last) implements JoinMessage {

    static Page read(ByteSource in) throws MalformedPacketException {
      return new Page(in.int64());
    }

    @Override
    public void write(ByteSink to) {
      to.int64(last);
    }
  }

  /**
   * Asks a process at a remembered address whether it belongs to the sender's cluster.
   *
   * @param address the address that the sender announces
   * @param members handles of members that the sender knows, active or departed
   * @param seeds the addresses to which its seeds have just been resolved
   */
  record Introduction(
      long nonce, InetSocketAddress address, List<Long> members, List<InetSocketAddress> seeds)
      implements JoinMessage {

    /** Returns whether an address can be sent. A name server may give any, such as 0.0.0.0. */
    public static boolean mayHave(InetSocketAddress seed) {
      return MessageRules.address(seed) == null;
    }

    static Introduction read(ByteSource in) throws MalformedPacketException {
      return new Introduction(
          in.int64(), in.address(), in.longs(), in.addresses(Limits.INTRODUCED));
    }

    @Override
    public void write(ByteSink to) {
      to.int64(nonce).address(address).longs(members).addresses(seeds);
    }

    @Override
    public @Nullable String violation() {
      return members.size() > Limits.INTRODUCED
          ? "more than " + Limits.INTRODUCED + " members"
          : MessageRules.first(
              MessageRules.address(address),
              MessageRules.addresses(seeds, Limits.INTRODUCED, "seeds"));
    }
  }

  /** Answers an {@link Introduction} with what the two processes have in common. */
  record IntroductionAnswer(long nonce, Proof proof) implements JoinMessage {

    static IntroductionAnswer read(ByteSource in) throws MalformedPacketException {
      return new IntroductionAnswer(in.int64(), Proof.ofCode(in.int8()));
    }

    @Override
    public void write(ByteSink to) {
      to.int64(nonce).int8(proof.code);
    }
  }
}
