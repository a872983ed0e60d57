package io.gossip.wire;

/**
 * The answer to a {@link StatusRequest}.
 *
 * @param last the nonce of the last request that the member has taken. If that is another one, the
 *     request must be sent again, and name it.
 */
public record StatusAnswer(long nonce, long last, boolean isRefused) implements Message {

  void write(ByteSink to) {
    to.int64(nonce);
    to.int64(last);
    to.int8(isRefused ? 1 : 0);
  }
}
