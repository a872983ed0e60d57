package io.gossip.spring.revocation;

import io.gossip.Revocations;
import io.gossip.revocation.StoredRevocations;
import io.gossip.spring.support.file.SharedFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Keeps the revocations of a node in a file. A file that cannot be read is never replaced. */
final class RevocationFile {

  private static final int MAX_BYTES = 16 << 20;
  private static final Logger log = LoggerFactory.getLogger(RevocationFile.class);

  private final SharedFile file;
  private final Revocations revocations;
  private final boolean hasSource;
  private final Failures failures;
  private byte @Nullable [] known;
  private boolean isOpen;
  private volatile boolean wasRead;

  RevocationFile(Path path, Revocations revocations, boolean hasSource) {
    this.file = new SharedFile(path, MAX_BYTES);
    this.revocations = revocations;
    this.hasSource = hasSource;
    this.failures =
        new Failures(
            "The file " + file.path() + " (gossip.revocation.file)",
            "It is kept as it is, and changes are not stored. Make it writable or, if it is"
                + " damaged, remove it");
  }

  /** Gives the node the content of the file, also if the file cannot be written. */
  synchronized void open() {
    isOpen = true;
    try {
      byte[] bytes = file.read();
      if (bytes != null && restore(bytes) == null) {
        known = bytes;
      }
      wasRead = true;
    } catch (IOException e) {
      failures.failed(e);
    }
  }

  /** Returns whether the file now has what the node holds. */
  synchronized boolean save() {
    if (!isOpen) {
      return false;
    }
    try {
      file.locked(this::merge);
      failures.succeeded();
      return true;
    } catch (IOException e) {
      failures.failed(e);
      return false;
    }
  }

  synchronized void close() {
    save();
    isOpen = false;
  }

  /** Returns {@code false} while the file may have revocations that the node does not know. */
  boolean wasRead() {
    return wasRead;
  }

  Failures failures() {
    return failures;
  }

  /** Reads before it writes, because another process may share the file. */
  private void merge() throws IOException {
    byte[] before = file.read();
    String loss = before == null || Arrays.equals(before, known) ? null : restore(before);
    wasRead = true;
    if (before != null && loss != null) {
      SharedFile copy = new SharedFile(Path.of(file.path() + ".kept"), MAX_BYTES);
      copy.replace(copy.read(), before);
      log.warn(
          "{} (gossip.revocation.file) {}. The rest is used, and the original is kept as {}",
          file.path(),
          loss,
          copy.path());
    }
    byte[] after = RevocationFormat.write(revocations.stored());
    if (!Arrays.equals(before, after) && !file.replace(before, after)) {
      throw new IOException("it was changed while it was written");
    }
    known = after;
  }

  /** Returns why a part of the content is left out; {@code null} if the node has taken all. */
  private @Nullable String restore(byte[] bytes) throws IOException {
    RevocationFormat.Content content = RevocationFormat.read(bytes);
    StoredRevocations stored = content.stored();
    // Without a source, no later answer could lift the stored one.
    int refused =
        revocations
            .restore(hasSource ? stored : new StoredRevocations(stored.signed(), List.of(), null))
            .size();
    if (content.version() > RevocationFormat.VERSION) {
      return "has version " + content.version() + ", of which parts may be unknown";
    }
    return refused == 0
        ? null
        : "has " + refused + " entries that gossip.revocation.authority has not signed";
  }
}
