package io.gossip.wire;

/**
 * The answer to a {@link StatusRequest}.
 *
 * @param last the nonce of the last request that the member has taken. If that is another one, the
 *     request must be sent again, and name it.
 */
public record StatusAnswer(long nonce, long last, boolean isRefused) implements AddOnMessage {

  static StatusAnswer read(ByteSource in) throws MalformedPacketException {
    return new StatusAnswer(in.int64(), in.int64(), in.flag());
  }

  @Override
  public void write(ByteSink to) {
    to.int64(nonce).int64(last).flag(isRefused);
  }
}
