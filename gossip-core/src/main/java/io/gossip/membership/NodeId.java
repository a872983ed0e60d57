package io.gossip.membership;

/**
 * The id of a member, unique in its cluster: 1 to {@value #MAX_BYTES} bytes of UTF-8 without
 * whitespace or control characters.
 *
 * <p>The membership list identifies a member by its id; the address is only an attribute. A new
 * process can use the id of a previous one. Their generations distinguish the two (see {@link
 * Identity}).
 */
public record NodeId(String value) implements Comparable<NodeId> {

  /** The length of the longest id, in bytes of UTF-8. */
  public static final int MAX_BYTES = 128;

  /**
   * Checks the id.
   *
   * @throws IllegalArgumentException if it is empty or too long, or contains whitespace or control
   *     characters
   */
  public NodeId {
    if (!isValid(value)) {
      throw new IllegalArgumentException(
          "node id must be 1 to "
              + MAX_BYTES
              + " bytes of UTF-8 without whitespace or control characters, but was '"
              + OneLine.of(value)
              + "'");
    }
  }

  /** Returns whether {@code value} is a valid node id. */
  public static boolean isValid(String value) {
    if (value.isEmpty() || value.length() > MAX_BYTES) {
      return false;
    }
    int bytes = value.length(); // the loop adds the further bytes of characters that are not ASCII
    for (int i = 0; i < value.length(); i++) {
      char c = value.charAt(i);
      if (c >= 0x80) {
        bytes += c < 0x800 ? 1 : 2; // a surrogate pair: two chars, four bytes
      }
      if (Character.isISOControl(c) || Character.isWhitespace(c)) {
        return false;
      }
      if (Character.isSurrogate(c)) {
        if (i + 1 == value.length() || !Character.isSurrogatePair(c, value.charAt(i + 1))) {
          return false;
        }
        i++;
      }
    }
    return bytes <= MAX_BYTES;
  }

  @Override
  public int compareTo(NodeId other) {
    return value.compareTo(other.value);
  }

  @Override
  public String toString() {
    return value;
  }
}
