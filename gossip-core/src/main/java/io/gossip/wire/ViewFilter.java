package io.gossip.wire;

import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Asks for an {@link RepairMessage.Offer} of the active members that the sender lacks, or has in
 * another version. It is a Bloom filter of the sender's {@linkplain ViewHash parts of the view
 * hash}, so it hides about one in fifteen differences. With another nonce it hides other ones.
 *
 * @param from the first handle that it covers
 * @param to the last one; handles are compared as unsigned numbers
 * @param words the bits of the filter; at least one word
 */
public record ViewFilter(long nonce, long from, long to, List<Long> words)
    implements RepairMessage {
  private static final int MEMBERS_PER_WORD = 10;

  /** Type, length, nonce, both ends of the range and the number of words. */
  private static final int HEAD_BYTES = 1 + 3 + 3 * Long.BYTES + 2;

  /** Returns how many members a filter of at most this size holds. */
  public static int capacity(int bytes) {
    return ((bytes - HEAD_BYTES) / Long.BYTES - 1) * MEMBERS_PER_WORD;
  }

  /** Returns the filter of these parts of a view hash. */
  public static ViewFilter of(long nonce, long from, long to, long[] terms) {
    long[] words = new long[terms.length / MEMBERS_PER_WORD + 1];
    for (long term : terms) {
      long hash = ViewHash.mix(term + nonce);
      words[index(hash, words.length)] |= bits(hash);
    }
    return new ViewFilter(nonce, from, to, Arrays.stream(words).boxed().toList());
  }

  /** Returns a number of members that the sender knows at least. */
  public int leastMembers() {
    return (words.size() - 1) * MEMBERS_PER_WORD;
  }

  /** Returns whether the sender certainly lacks this part of a view hash. */
  public boolean lacks(long term) {
    long hash = ViewHash.mix(term + nonce);
    return (~words.get(index(hash, words.size())) & bits(hash)) != 0;
  }

  static ViewFilter read(ByteSource in) throws MalformedPacketException {
    return new ViewFilter(in.int64(), in.int64(), in.int64(), in.longs());
  }

  @Override
  public void write(ByteSink sink) {
    sink.int64(nonce).int64(from).int64(to).longs(words);
  }

  @Override
  public @Nullable String violation() {
    return words.isEmpty() ? "a filter without bits" : MessageRules.range(from, to);
  }

  private static int index(long hash, int words) {
    return (int) (((hash >>> 32) * words) >>> 32);
  }

  private static long bits(long hash) {
    long bits = 0;
    for (int shift = 0; shift < 24; shift += 6) {
      bits |= 1L << ((hash >>> shift) & 63);
    }
    return bits;
  }
}
