package io.gossip.internal.address;

/**
 * Spells a host name differently in each second: {@code seeds.shop}, {@code Seeds.shop}, {@code
 * sEeds.shop} and so on.
 *
 * <p>The JVM caches the addresses of a name for 30 s, and a failed look-up for 10 s. Only the
 * application may change these times. But the cache treats each spelling as another name, while
 * name servers do not distinguish small letters and capitals (RFC 4343). So a changed record is
 * seen at once, and the look-up still uses the operating system's own resolver, with its host files
 * and search domains.
 */
final class CaseVariants {

  /**
   * Letters that change their case. This gives 256 spellings, so the JVM caches no more than these.
   */
  private static final int LETTERS = 8;

  private CaseVariants() {}

  /** Returns the spelling of the name in this second. */
  static String of(String name, long second) {
    StringBuilder text = new StringBuilder(name);
    int letter = 0;
    for (int i = 0; i < text.length() && letter < LETTERS; i++) {
      char c = text.charAt(i);
      if ((c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z')) {
        if ((second >> letter & 1) == 1) {
          text.setCharAt(i, (char) (c ^ ' ')); // changes the case
        }
        letter++;
      }
    }
    return text.toString();
  }
}
