package io.gossip.spring.revocation;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.gossip.revocation.Revocation;
import io.gossip.revocation.StoredRevocations;
import io.gossip.setting.Setting;
import io.gossip.spring.service.RevocationText;
import java.io.IOException;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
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

  private RevocationFormat() {}

  static byte[] write(StoredRevocations stored) {
    List<String> lines = new ArrayList<>(List.of(HEADER + VERSION));
    for (Setting entry : stored.signed()) {
      String value = entry.value() == null ? DELETED : URLEncoder.encode(entry.value(), UTF_8);
      lines.add(
          String.join(
              " ",
              "signed",
              URLEncoder.encode(entry.key(), UTF_8),
              value,
              Long.toString(entry.stamp()),
              URLEncoder.encode(entry.writer(), UTF_8),
              entry.proof()));
    }
    if (stored.askedAt() != null) {
      lines.add("asked " + stored.askedAt());
    }
    for (Revocation entry : stored.answer()) {
      lines.add(
          String.join(
              " ",
              "answer",
              RevocationText.name(entry.kind()),
              URLEncoder.encode(entry.subject(), UTF_8),
              entry.until().toString()));
    }
    lines.add(lastLine(lines));
    return (String.join("\n", lines) + "\n").getBytes(UTF_8);
  }

  static Content read(byte[] bytes) throws IOException {
    List<String> lines =
        new String(bytes, UTF_8).replaceFirst("^\uFEFF", "").strip().lines().toList();
    if (lines.isEmpty() || !lines.get(0).matches(HEADER + "[1-9]\\d{0,8}")) {
      throw new IOException("line 1 must be '" + HEADER + VERSION + "'");
    }
    int last = lines.size() - 1;
    if (!lines.get(last).equals(lastLine(lines.subList(0, last)))) {
      throw new IOException(
          "it was cut off or edited: line " + lines.size() + " is not its checksum");
    }
    int version = Integer.parseInt(lines.get(0).substring(HEADER.length()));
    List<Setting> signed = new ArrayList<>();
    List<Revocation> answer = new ArrayList<>();
    Instant askedAt = null;
    for (int index = 1; index < last; index++) {
      String[] words = lines.get(index).split(" ", -1);
      try {
        switch (words[0]) {
          case "signed" -> signed.add(setting(words));
          case "asked" -> askedAt = Instant.parse(words[1]);
          case "answer" -> answer.add(revocation(words));
          default -> throw new IllegalArgumentException("unknown kind of line");
        }
      } catch (IllegalArgumentException | IndexOutOfBoundsException | DateTimeException e) {
        if (version == VERSION) {
          throw new IOException("line " + (index + 1) + " is not valid", e);
        }
      }
    }
    return new Content(version, new StoredRevocations(signed, answer, askedAt));
  }

  static String lastLine(List<String> before) {
    CRC32 checksum = new CRC32();
    before.forEach(line -> checksum.update((line + "\n").getBytes(UTF_8)));
    return "end " + HexFormat.of().toHexDigits((int) checksum.getValue());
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
