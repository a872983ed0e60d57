package io.gossip.samples.chaos;

import java.io.IOException;
import java.nio.file.Files;
import java.util.List;

/** A real Redis on a free port of loopback. It stores nothing on disk. */
final class RedisServer implements AutoCloseable {

  private final int port = FreePorts.find(1).get(0);
  private final ServerProcess process;

  RedisServer() throws IOException {
    process =
        new ServerProcess(
            Files.createTempDirectory("redis"),
            List.of("redis-server", "--bind", "127.0.0.1", "--port", "" + port, "--save", ""),
            "Ready to accept connections");
  }

  int port() {
    return port;
  }

  @Override
  public void close() {
    process.close();
  }
}
