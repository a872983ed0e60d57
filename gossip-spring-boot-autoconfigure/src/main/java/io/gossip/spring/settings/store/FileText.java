package io.gossip.spring.settings.store;

import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import org.springframework.util.StringUtils;

/**
 * The text of a file as editors save it.
 *
 * @param text with line feeds, and without a byte-order mark
 * @param lineEnd what ends the lines when the file is written again
 */
record FileText(String text, String lineEnd) {

  static FileText of(byte[] bytes) throws DamagedFileException {
    Charset charset = charset(bytes);
    CharBuffer out = CharBuffer.allocate(bytes.length);
    boolean failed = charset.newDecoder().decode(ByteBuffer.wrap(bytes), out, true).isError();
    String raw = out.flip().toString();
    String text =
        StringUtils.trimLeadingCharacter(raw, '\uFEFF').replace("\r\n", "\n").replace('\r', '\n');
    if (failed) {
      throw new DamagedFileException(
          1 + StringUtils.countOccurrencesOf(text, "\n"),
          "the text is not " + charset + ": save it as UTF-8");
    }
    return new FileText(text, raw.contains("\r\n") ? "\r\n" : "\n");
  }

  /** JSON begins with an ASCII character, so a zero byte shows UTF-16 without a mark. */
  private static Charset charset(byte[] bytes) {
    if (bytes.length < 2) {
      return StandardCharsets.UTF_8;
    }
    if (bytes[0] == 0 || bytes[0] == (byte) 0xFE) {
      return StandardCharsets.UTF_16BE;
    }
    return bytes[1] == 0 || bytes[1] == (byte) 0xFE
        ? StandardCharsets.UTF_16LE
        : StandardCharsets.UTF_8;
  }
}
