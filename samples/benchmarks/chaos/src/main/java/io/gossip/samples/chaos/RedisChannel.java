package io.gossip.samples.chaos;

import io.lettuce.core.RedisClient;
import io.lettuce.core.RedisURI;
import io.lettuce.core.api.StatefulRedisConnection;
import io.lettuce.core.codec.ByteArrayCodec;
import io.lettuce.core.pubsub.RedisPubSubAdapter;
import io.lettuce.core.pubsub.StatefulRedisPubSubConnection;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Consumer;

/**
 * One application's use of Redis pub/sub, through Lettuce. As with a gossip node, publishing does
 * not wait for an answer, and the listener has a thread of its own.
 */
final class RedisChannel implements AutoCloseable {

  private static final byte[] NAME = "m".getBytes(StandardCharsets.UTF_8);

  private final ExecutorService listenerThread = Executors.newSingleThreadExecutor();
  private final RedisClient client;
  private final StatefulRedisConnection<byte[], byte[]> publisher;

  RedisChannel(int port, Consumer<byte[]> listener) {
    client = RedisClient.create(RedisURI.create("127.0.0.1", port));
    publisher = client.connect(ByteArrayCodec.INSTANCE);
    StatefulRedisPubSubConnection<byte[], byte[]> subscriber =
        client.connectPubSub(ByteArrayCodec.INSTANCE);
    subscriber.addListener(
        new RedisPubSubAdapter<>() {
          @Override
          public void message(byte[] channel, byte[] payload) {
            listenerThread.execute(() -> listener.accept(payload));
          }
        });
    subscriber.sync().subscribe(NAME);
  }

  void publish(byte[] payload) {
    publisher.async().publish(NAME, payload);
  }

  @Override
  public void close() {
    client.shutdown();
    listenerThread.shutdown();
  }
}
