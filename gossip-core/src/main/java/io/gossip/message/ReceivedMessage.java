package io.gossip.message;

import io.gossip.membership.NodeId;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;

/** A message as a listener gets it. Immutable. */
public final class ReceivedMessage {

  private final NodeId publisher;
  private final boolean own;
  private final String name;
  private final byte[] payload;
  private final Duration age;

  /** Creates a message with a copy of the payload. */
  public ReceivedMessage(NodeId publisher, boolean own, String name, byte[] payload, Duration age) {
    this(publisher, own, name, ByteBuffer.wrap(payload), age);
  }

  /** Creates a message with a copy of the remaining bytes of a buffer, which stays unchanged. */
  public ReceivedMessage(
      NodeId publisher, boolean own, String name, ByteBuffer payload, Duration age) {
    this.publisher = publisher;
    this.own = own;
    this.name = name;
    this.payload = new byte[payload.remaining()];
    this.age = age;
    payload.get(payload.position(), this.payload);
  }

  /** Returns the member that published it. */
  public NodeId publisher() {
    return publisher;
  }

  /** Returns whether this node published it. */
  public boolean isOwn() {
    return own;
  }

  /** Returns the kind of message. */
  public String name() {
    return name;
  }

  /** Returns a copy of the payload. */
  public byte[] payload() {
    return payload.clone();
  }

  /** Returns the payload as a text in UTF-8. */
  public String text() {
    return new String(payload, StandardCharsets.UTF_8);
  }

  /** Returns the bytes of name and payload. */
  public int size() {
    return name.getBytes(StandardCharsets.UTF_8).length + payload.length;
  }

  /**
   * Returns how long it has waited at members, this one included. Time on the network is not part
   * of it, because members have no common clock.
   */
  public Duration age() {
    return age;
  }

  @Override
  public String toString() {
    return name + " from " + publisher + " (" + size() + " bytes)";
  }
}
