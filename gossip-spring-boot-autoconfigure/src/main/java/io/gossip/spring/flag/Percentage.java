package io.gossip.spring.flag;

import io.gossip.membership.Sha256;
import java.math.BigDecimal;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The share of targeting keys for which a flag is on. */
record Percentage(int perMillion) {

  private static final int MILLION = 1_000_000;
  private static final Pattern FORM = Pattern.compile("(\\d{1,3}(?:\\.\\d{1,4})?) ?%");

  /** Reads a text such as {@code 0.5%}; returns {@code null} if it is not from 0% to 100%. */
  static @Nullable Percentage parse(String text) {
    Matcher form = FORM.matcher(text);
    if (!form.matches()) {
      return null;
    }
    int perMillion = new BigDecimal(form.group(1)).movePointRight(4).intValueExact();
    return perMillion > MILLION ? null : new Percentage(perMillion);
  }

  /** Returns whether the flag is on for some keys and off for others. */
  boolean splits() {
    return perMillion > 0 && perMillion < MILLION;
  }

  boolean includes(String flag, String targetingKey) {
    return bucket(flag, targetingKey) < perMillion;
  }

  /**
   * Returns a number below a million. It must never change: members of all versions have to agree.
   */
  static long bucket(String flag, String targetingKey) {
    byte[] hash = Sha256.of((flag + '\n' + targetingKey).getBytes(StandardCharsets.UTF_8));
    return Long.remainderUnsigned(ByteBuffer.wrap(hash).getLong(), MILLION);
  }
}
