package io.gossip.spring.revocation;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.gossip.addon.table.protocol.Table;
import io.gossip.revocation.Revocation;
import io.gossip.revocation.StoredRevocations;
import io.gossip.setting.Setting;
import io.gossip.spring.service.RevocationText;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.function.Consumer;
import java.util.zip.CRC32;

/**
 * The text of the revocation file. Later versions must keep the first and the last line, and may
 * add kinds of lines, and words at the end of a line.
 */
final class RevocationFormat {

  /** What a file contains, as far as this version understands it. */
  record Content(int version, StoredRevocations stored) {}

  static final int VERSION = 1;

  private static final String HEADER = "gossip-revocations ";
  private static final String DELETED = "!";
  private static final String BYTE_ORDER_MARK = new String("\uFEFF".getBytes(UTF_8), ISO_8859_1);
  private static final int MAX_SIGNED = Table.MOST_VALUES + Table.MOST_DELETIONS;
  private static final int MAX_UNKNOWN = 10_000;
  private static final int MAX_LINE_BYTES = 65_536;

  /** The answer of a source has no limit of its own, but fewer of its lines fit into a file. */
  private static final int MAX_LINES = 500_000;

  private RevocationFormat() {}

  static byte[] write(StoredRevocations stored) {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    CRC32 checksum = new CRC32();
    Consumer<String> lines =
        line -> {
          byte[] bytes = (line + "\n").getBytes(UTF_8);
          checksum.update(bytes);
          out.writeBytes(bytes);
        };
    lines.accept(HEADER + VERSION);
    stored.signed().forEach(entry -> lines.accept(line(entry)));
    if (stored.askedAt() != null) {
      lines.accept("asked " + stored.askedAt());
    }
    stored.answer().forEach(entry -> lines.accept(line(entry)));
    lines.accept(lastLine(checksum));
    return out.toByteArray();
  }

  /** Holds one line at a time, because a list of short lines is many times as large as the file. */
  static Content read(byte[] bytes) throws IOException {
    String raw = new String(bytes, ISO_8859_1); // one byte for each, whatever the file contains
    String text =
        raw.substring(raw.startsWith(BYTE_ORDER_MARK) ? BYTE_ORDER_MARK.length() : 0).strip();
    Iterator<String> lines = text.lines().iterator();
    String first = lines.hasNext() ? lines.next() : "";
    if (!first.matches(HEADER + "[1-9]\\d{0,8}")) {
      throw new IOException("line 1 must be '" + HEADER + VERSION + "'");
    }
    int last = checkLines(text);
    int version = Integer.parseInt(first.substring(HEADER.length()));
    List<Setting> signed = new ArrayList<>();
    List<Revocation> answer = new ArrayList<>();
    Instant askedAt = null;
    int unknown = 0;
    for (int number = 2; number < last; number++) {
      String[] words = new String(lines.next().getBytes(ISO_8859_1), UTF_8).split(" ", -1);
      try {
        switch (words[0]) {
          case "signed" -> signed.add(setting(words));
          case "asked" -> askedAt = Instant.parse(words[1]);
          case "answer" -> answer.add(revocation(words));
          default -> throw new IllegalArgumentException("unknown kind of line");
        }
      } catch (IllegalArgumentException | IndexOutOfBoundsException | DateTimeException e) {
        if (version == VERSION) {
          throw new IOException("line " + number + " is not valid", e);
        }
        checkLimit(++unknown, MAX_UNKNOWN, "lines of a later version");
      }
    }
    return new Content(version, new StoredRevocations(signed, answer, askedAt));
  }

  static String lastLine(List<String> before) {
    CRC32 checksum = new CRC32();
    before.forEach(line -> checksum.update((line + "\n").getBytes(UTF_8)));
    return lastLine(checksum);
  }

  private static String lastLine(CRC32 checksum) {
    return "end " + HexFormat.of().toHexDigits((int) checksum.getValue());
  }

  /** Checks the limits and the checksum, and returns the number of lines. */
  private static int checkLines(String text) throws IOException {
    CRC32 checksum = new CRC32();
    int count = 0;
    int signed = 0;
    for (Iterator<String> lines = text.lines().iterator(); lines.hasNext(); ) {
      String line = lines.next();
      checkLimit(++count, MAX_LINES, "lines");
      checkLimit(line.length(), MAX_LINE_BYTES, "bytes in a line");
      if (line.startsWith("signed ")) {
        checkLimit(++signed, MAX_SIGNED, "signed entries");
      }
      if (!lines.hasNext() && !line.equals(lastLine(checksum))) {
        throw new IOException("it was cut off or edited: line " + count + " is not its checksum");
      }
      checksum.update(line.getBytes(ISO_8859_1));
      checksum.update('\n');
    }
    return count;
  }

  private static void checkLimit(int count, int limit, String what) throws IOException {
    if (count > limit) {
      throw new IOException(String.format(Locale.ROOT, "it has more than %,d %s", limit, what));
    }
  }

  private static String line(Setting entry) {
    return String.join(
        " ",
        "signed",
        URLEncoder.encode(entry.key(), UTF_8),
        entry.value() == null ? DELETED : URLEncoder.encode(entry.value(), UTF_8),
        Long.toString(entry.stamp()),
        URLEncoder.encode(entry.writer(), UTF_8),
        entry.proof());
  }

  private static String line(Revocation entry) {
    return String.join(
        " ",
        "answer",
        RevocationText.name(entry.kind()),
        URLEncoder.encode(entry.subject(), UTF_8),
        entry.until().toString());
  }

  private static Setting setting(String[] words) {
    return new Setting(
        URLDecoder.decode(words[1], UTF_8),
        words[2].equals(DELETED) ? null : URLDecoder.decode(words[2], UTF_8),
        Long.parseLong(words[3]),
        URLDecoder.decode(words[4], UTF_8),
        words[5]);
  }

  private static Revocation revocation(String[] words) {
    return new Revocation(
        RevocationText.kind(words[1]), URLDecoder.decode(words[2], UTF_8), Instant.parse(words[3]));
  }
}
