package fleet;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.StandardOpenOption;
import org.springframework.http.client.ClientHttpRequestInterceptor;

/**
 * The application's own code around a call. It writes to a file, which an interrupt closes for
 * good, as it closes the connection of a transaction in a virtual thread.
 */
public final class Audit {

  private static final FileChannel JOURNAL = open();

  private Audit() {}

  public static ClientHttpRequestInterceptor interceptor() {
    return (request, body, next) -> {
      try {
        return next.execute(request, body);
      } finally {
        write();
      }
    };
  }

  public static void write() {
    boolean isOwnInterrupt = Watchdog.hasInterruptedThisThread() && Thread.interrupted();
    try {
      JOURNAL.write(ByteBuffer.wrap(new byte[1]));
    } catch (IOException e) {
      Ledger.note("DAMAGED", "-", "the journal: " + e);
    } finally {
      if (isOwnInterrupt) {
        Thread.currentThread().interrupt();
      }
    }
  }

  private static FileChannel open() {
    try {
      return FileChannel.open(
          Files.createTempFile("journal", ""),
          StandardOpenOption.APPEND,
          StandardOpenOption.DELETE_ON_CLOSE);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
