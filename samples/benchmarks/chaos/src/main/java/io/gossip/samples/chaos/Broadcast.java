package io.gossip.samples.chaos;

/** Members in this JVM, connected over loopback. The first one publishes, and all listen. */
interface Broadcast extends AutoCloseable {

  int MEMBERS = 5;

  /** Publishes a message, and returns false if it is refused. */
  boolean publish(byte[] payload);

  @Override
  void close();
}
