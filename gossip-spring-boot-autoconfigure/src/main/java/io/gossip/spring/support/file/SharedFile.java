package io.gossip.spring.support.file;

import io.gossip.spring.diagnostics.InvalidGossipPropertyException;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFileAttributes;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.Arrays;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.util.ResourceUtils;

/**
 * A small file that is replaced as a whole, so that a crash or a full disk leaves the old content
 * or the new one. Writers take turns by a lock on {@code <name>.lock}; readers need none.
 * Thread-safe.
 */
public final class SharedFile {

  /** What a writer does while it has the lock. */
  @FunctionalInterface
  public interface Work {
    /** Reads and replaces the file. */
    void run() throws IOException;
  }

  private static final Duration LOCK_TIMEOUT = Duration.ofSeconds(2);
  private static final long LOCK_PAUSE_MILLIS = 5;
  private static final int MAX_LINKS = 40;
  private static final Pattern PREFIX = Pattern.compile("(file|classpath\\*?|optional):|~/");
  private static final Logger log = LoggerFactory.getLogger(SharedFile.class);

  private final Path path;
  private final int maxBytes;

  /** Touches nothing yet. Content above {@code maxBytes} is neither read nor written. */
  public SharedFile(Path path, int maxBytes) {
    this.path = path.toAbsolutePath();
    this.maxBytes = maxBytes;
  }

  /**
   * Reads the value of a property as a path, which may begin with {@code file:}.
   *
   * @throws InvalidGossipPropertyException if no file can have this path
   */
  public static Path parse(String property, String path) {
    try {
      if (!PREFIX.matcher(path).lookingAt()) {
        return Path.of(path);
      }
      File literal = new File(path);
      if (literal.isFile()) { // earlier releases took the prefix for a part of the name
        log.warn(
            "{} is {}, but {} exists and is used: move that file to the intended place",
            property,
            path,
            literal.getAbsolutePath());
        return literal.toPath();
      }
      if (!path.startsWith(ResourceUtils.FILE_URL_PREFIX)) {
        throw new InvalidGossipPropertyException(
            property,
            path,
            "must be the path of a file that can be written, without classpath:, optional: or ~");
      }
      return new File(path.substring(ResourceUtils.FILE_URL_PREFIX.length())).toPath();
    } catch (InvalidPathException e) {
      throw new InvalidGossipPropertyException(
          property, path, "must be the path of a file (" + e.getReason() + ")");
    }
  }

  /** Returns the absolute path. */
  public Path path() {
    return path;
  }

  /** Returns the content; {@code null} if there is no file. */
  public byte @Nullable [] read() throws IOException {
    if (Files.exists(path) && !Files.isRegularFile(path)) {
      throw new IOException("it is not a regular file");
    }
    try (InputStream in = Files.newInputStream(path)) {
      return checkSize(in.readNBytes(maxBytes + 1));
    } catch (NoSuchFileException e) {
      return null;
    }
  }

  /**
   * Does the work while no other thread or process has the lock. Creates missing directories. Not
   * reentrant.
   */
  public void locked(Work work) throws IOException {
    Path lock = beside(target(), ".lock");
    // Closing any channel of a file ends all locks of the process on it. An interned string is one
    // monitor for all class loaders.
    synchronized (("gossip:" + lock).intern()) {
      try (FileChannel channel =
          FileChannel.open(lock, StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
        acquire(channel, lock);
        work.run();
      }
    }
  }

  /**
   * Replaces the content, and returns when it is on the disk. Call it within {@link #locked}.
   * Symbolic links and permissions stay. Only its owner can read a new file, which may hold
   * secrets.
   *
   * @param expected what {@link #read} has returned
   * @return {@code false} if nothing was written, because an editor has changed the file since
   */
  public boolean replace(byte @Nullable [] expected, byte[] content) throws IOException {
    ByteBuffer bytes = ByteBuffer.wrap(checkSize(content));
    Path target = target();
    if (Files.exists(target) && !Files.isWritable(target)) {
      throw new AccessDeniedException(target.toString());
    }
    Path temporary = beside(target, ".tmp");
    Files.deleteIfExists(temporary); // left by a crash
    try {
      try (FileChannel out =
          FileChannel.open(
              temporary,
              Set.of(StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE),
              forOwnerAlone(temporary))) {
        copyPermissions(target, temporary);
        while (bytes.hasRemaining()) {
          out.write(bytes);
        }
        out.force(true);
      }
      if (!Arrays.equals(expected, read())) {
        return false;
      }
      Files.move(temporary, target, StandardCopyOption.ATOMIC_MOVE);
    } finally {
      Files.deleteIfExists(temporary);
    }
    syncDirectory(target);
    return true;
  }

  private byte[] checkSize(byte[] content) throws IOException {
    if (content.length > maxBytes) {
      throw new IOException("it has more than " + maxBytes + " bytes");
    }
    return content;
  }

  /** Follows links, also to a file that does not exist yet. */
  private Path target() throws IOException {
    Path target = path;
    for (int links = 0; Files.isSymbolicLink(target); links++) {
      if (links == MAX_LINKS) {
        throw new IOException("its symbolic links form a loop");
      }
      target = target.resolveSibling(Files.readSymbolicLink(target));
    }
    Path directory = target.resolveSibling("");
    if (!Files.isDirectory(directory)) {
      Files.createDirectories(directory);
      syncDirectory(directory);
    }
    return directory.toRealPath().resolve(target.getFileName());
  }

  private static Path beside(Path file, String suffix) {
    return file.resolveSibling(file.getFileName() + suffix);
  }

  private static void acquire(FileChannel channel, Path lock) throws IOException {
    long start = System.nanoTime();
    while (channel.tryLock() == null) {
      if (System.nanoTime() - start > LOCK_TIMEOUT.toNanos()) {
        throw new IOException("another process does not release " + lock);
      }
      try {
        Thread.sleep(LOCK_PAUSE_MILLIS);
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        throw new InterruptedIOException("interrupted while waiting for " + lock);
      }
    }
  }

  private static FileAttribute<?>[] forOwnerAlone(Path file) {
    return file.getFileSystem().supportedFileAttributeViews().contains("posix")
        ? new FileAttribute<?>[] {
          PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------"))
        }
        : new FileAttribute<?>[0];
  }

  private static void copyPermissions(Path from, Path to) throws IOException {
    PosixFileAttributeView view = Files.getFileAttributeView(to, PosixFileAttributeView.class);
    if (view == null || !Files.exists(from)) {
      return;
    }
    PosixFileAttributes old = Files.readAttributes(from, PosixFileAttributes.class);
    if (!old.permissions().equals(view.readAttributes().permissions())) {
      view.setPermissions(old.permissions());
    }
    try {
      view.setGroup(old.group());
      view.setOwner(old.owner());
    } catch (IOException e) {
      log.debug("{} gets the user of this process as its owner", from, e);
    }
  }

  private static void syncDirectory(Path file) {
    try (FileChannel directory = FileChannel.open(file.resolveSibling(""))) {
      directory.force(true);
    } catch (IOException e) { // Windows and some network file systems cannot
      log.debug("The directory of {} was not synchronized", file, e);
    }
  }
}
