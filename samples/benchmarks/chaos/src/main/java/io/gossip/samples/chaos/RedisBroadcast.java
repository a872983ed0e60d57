package io.gossip.samples.chaos;

import java.io.IOException;
import java.util.List;
import java.util.function.Consumer;

/** Clients of a Redis that runs only for them. */
final class RedisBroadcast implements Broadcast {

  private final RedisServer server;
  private final List<RedisChannel> channels;

  RedisBroadcast(List<Consumer<byte[]>> listeners) throws IOException {
    server = new RedisServer();
    channels = listeners.stream().map(each -> new RedisChannel(server.port(), each)).toList();
  }

  @Override
  public boolean publish(byte[] payload) {
    channels.get(0).publish(payload);
    return true;
  }

  @Override
  public void close() {
    channels.forEach(RedisChannel::close);
    server.close();
  }
}
