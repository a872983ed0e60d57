package io.gossip.compatibility;

import java.nio.file.Path;
import java.util.Locale;

/**
 * The files that applications of one commit have written, which must never be edited. All have the
 * same entries, and differ in their times.
 */
@SuppressWarnings("ImmutableEnumChecker") // Times is a record of strings
enum StoredFiles {
  BY_BF90D0F8(
      new Times("2027-01-04T15:15:00.846Z", "1972-06-06T18:34:03.106Z"),
      new Times("2027-01-04T15:16:07.247Z", "1972-06-06T18:34:02.840Z"),
      "2027-01-04T15:15:21.127Z"),
  BY_661AEBA6(
      new Times("2027-01-08T00:25:01.869Z", "1972-06-06T17:45:21.067Z"),
      new Times("2027-01-08T00:25:19.903Z", "1972-06-06T17:45:20.886Z"),
      "2027-01-08T00:25:25.293Z");

  /** The times in a settings file: of an operator's write, and of the initial values. */
  record Times(String written, String initial) {}

  final Times unsigned;
  final Times signed;
  final String revocationsConfirmed;

  StoredFiles(Times unsigned, Times signed, String revocationsConfirmed) {
    this.unsigned = unsigned;
    this.signed = signed;
    this.revocationsConfirmed = revocationsConfirmed;
  }

  Path file(String name) {
    String folder = "stored-" + name().toLowerCase(Locale.ROOT).replace('_', '-');
    return Path.of("src/test/resources", folder, name).toAbsolutePath();
  }
}
