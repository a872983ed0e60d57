package io.gossip.setting;

import io.gossip.wire.EntryProof;
import io.gossip.wire.TableEntry;
import java.util.Base64;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * One write of a setting, with all that is needed to store it and to give it back to a cluster.
 *
 * @param value {@code null} if the key was deleted
 * @param stamp the writer's time in milliseconds since 1970, but always above that of the write it
 *     replaced
 * @param writer the id of the node that has written it
 * @param proof a checksum, the writes that it replaced, and its signature, in URL-safe Base64
 */
public record Setting(String key, @Nullable String value, long stamp, String writer, String proof) {

  /** Returns the setting of an entry. */
  public static Setting of(TableEntry entry) {
    return new Setting(
        entry.key(),
        entry.value(),
        entry.stamp(),
        entry.writer(),
        Base64.getUrlEncoder().withoutPadding().encodeToString(EntryProof.of(entry)));
  }

  /** Returns the entry of this setting; empty if it was edited. The signature is not checked. */
  public Optional<TableEntry> toEntry() {
    try {
      return Optional.ofNullable(
          EntryProof.entry(key, value, stamp, writer, Base64.getUrlDecoder().decode(proof)));
    } catch (IllegalArgumentException notBase64) {
      return Optional.empty();
    }
  }

  /** Returns whether no part was edited since a node has written it. */
  public boolean isIntact() {
    return toEntry().isPresent();
  }

  /** Returns whether this write wins against another one of its key. An edited one never wins. */
  public boolean winsAgainst(Setting other) {
    return toEntry().filter(own -> own.winsAgainst(other.toEntry().orElse(null))).isPresent();
  }
}
