package io.gossip.wire;

import org.jspecify.annotations.Nullable;

/** A message of a range broadcast. */
public sealed interface RangeMessage extends Message {

  /**
   * Asks the receiver to pass the news of this packet on to the members of its region with handles
   * from {@code from} to {@code to}, both included, compared as unsigned numbers. A receiver
   * outside the range only tells the member {@code from}, and does not answer.
   *
   * @param members how many members the sender knows in the range, without the receiver
   * @param waitMillis how long the sender waits for the number of members reached; 0 if it does not
   *     need it
   */
  record Range(long nonce, long from, long to, int members, int waitMillis)
      implements RangeMessage {

    static Range read(ByteSource in) throws MalformedPacketException {
      return new Range(in.int64(), in.int64(), in.int64(), readNumber(in), readNumber(in));
    }

    @Override
    public void write(ByteSink sink) {
      sink.int64(nonce).int64(from).int64(to).varint(members).varint(waitMillis);
    }

    @Override
    public @Nullable String violation() {
      return isNumber(members) && isNumber(waitMillis)
          ? MessageRules.range(from, to)
          : "a count or a time out of range";
    }
  }

  /**
   * Answers a {@link Range}.
   *
   * @param reached how many members of the range are known to have the news, the sender included
   */
  record RangeAck(long nonce, RangeStatus status, int reached) implements RangeMessage {

    static RangeAck read(ByteSource in) throws MalformedPacketException {
      return new RangeAck(in.int64(), RangeStatus.ofCode(in.int8()), readNumber(in));
    }

    @Override
    public void write(ByteSink to) {
      to.int64(nonce).int8(status.code).varint(reached);
    }

    @Override
    public @Nullable String violation() {
      return isNumber(reached) ? null : "a count out of range";
    }
  }

  private static int readNumber(ByteSource in) throws MalformedPacketException {
    return (int) in.varint(Limits.MAX_RANGE_NUMBER);
  }

  private static boolean isNumber(int number) {
    return number >= 0 && number <= Limits.MAX_RANGE_NUMBER;
  }
}
