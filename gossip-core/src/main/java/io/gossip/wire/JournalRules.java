package io.gossip.wire;

import org.jspecify.annotations.Nullable;

/** The {@link MessageRules} for journals. */
final class JournalRules {

  private JournalRules() {}

  static @Nullable String violation(Message.JournalRoot root) {
    int count = root.sums().size();
    return count == 1 || count == Limits.JOURNAL_BUCKETS ? null : "a wrong number of sums";
  }

  static @Nullable String violation(JournalEntry entry) {
    if (entry.version() < 1
        || entry.version() > Limits.MAX_STATE_VERSION
        || !isAge(entry.ageMillis())) {
      return "a version or an age out of range";
    }
    if (Utf8.length(entry.name()) + entry.payload().size() > Limits.MESSAGE_BYTES) {
      return "a message of more than " + Limits.MESSAGE_BYTES + " bytes";
    }
    if (entry.isMarker()
        && entry.payload().size() != (entry.signature() == null ? 0 : JournalEntry.HASH_BYTES)) {
      return "a marker with content";
    }
    String problem = MessageRules.text(entry.name(), Limits.KEY_BYTES);
    return problem == null ? MessageRules.handle(entry.publisher()) : problem;
  }

  static @Nullable String violation(Message.JournalDigest digest) {
    if (Long.compareUnsigned(digest.from(), digest.to()) > 0) {
      return "a range that ends before it begins";
    }
    for (Message.JournalVersion line : digest.versions()) {
      if (Long.compareUnsigned(line.publisher(), digest.from()) < 0
          || Long.compareUnsigned(line.publisher(), digest.to()) > 0
          || MessageRules.version(line.version()) != null) {
        return "an entry out of the range";
      }
    }
    return isAge(digest.uptimeMillis()) ? null : "an uptime out of range";
  }

  private static boolean isAge(long millis) {
    return millis >= 0 && millis <= Limits.MAX_AGE_MILLIS;
  }
}
