package io.gossip.wire;

/** Measures text in UTF-8. The JDK would replace what cannot be encoded, without a word. */
public final class Utf8 {

  private Utf8() {}

  /**
   * Returns the number of bytes that the text takes, or -1 if it contains half a surrogate pair.
   */
  public static int length(String text) {
    int length = text.length();
    for (int i = 0; i < text.length(); i++) {
      char c = text.charAt(i);
      if (c < 0x80) {
        continue;
      }
      length += c < 0x800 ? 1 : 2;
      if (Character.isSurrogate(c)) {
        if (!Character.isHighSurrogate(c)
            || i + 1 == text.length()
            || !Character.isLowSurrogate(text.charAt(i + 1))) {
          return -1;
        }
        i++; // a pair: two chars, four bytes
      }
    }
    return length;
  }
}
