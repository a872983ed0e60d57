package fleet;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.locks.LockSupport;

/** A way to call the service stock. Each method throws if its call fails. */
public interface Client {

  void post(String path) throws Exception;

  void put(String path) throws Exception;

  /** Reads an answer, takes this long for each line, and returns the number of lines. */
  long get(String path, long millisPerLine) throws Exception;

  /** Begins an upload, and breaks it off. Most clients hold the body in memory, and cannot. */
  default void breakOffUpload(String path) throws Exception {}

  static long countLines(InputStream body, long millisPerLine) throws IOException {
    BufferedReader lines = new BufferedReader(new InputStreamReader(body, StandardCharsets.UTF_8));
    long count = 0;
    for (; lines.readLine() != null; count++) {
      LockSupport.parkNanos(millisPerLine * 1_000_000);
    }
    return count;
  }
}
