package io.gossip.wire;

import org.jspecify.annotations.Nullable;

/** A message of the failure detector (SWIM §3, and Lifeguard). */
public sealed interface ProbeMessage extends Message {

  /**
   * Asks whether the target is alive.
   *
   * @param target the member that has to answer; 0 for any receiver
   */
  record Ping(long nonce, long target) implements ProbeMessage {

    /** An answer must not be larger than its ping, so these bytes leave room for longer ones. */
    private static final int RESERVED = 4;

    static Ping read(ByteSource in) throws MalformedPacketException {
      Ping ping = new Ping(in.int64(), in.int64());
      in.skip(RESERVED);
      return ping;
    }

    @Override
    public void write(ByteSink to) {
      to.int64(nonce).int64(target).zeros(RESERVED);
    }
  }

  /**
   * Answers a {@link Ping}, after everything else in its packet has been applied.
   *
   * @param held version of the pinging member's state that the answering member holds; 0 for none
   */
  record Ack(long nonce, long held) implements ProbeMessage {

    static Ack read(ByteSource in) throws MalformedPacketException {
      return new Ack(in.int64(), in.version());
    }

    @Override
    public void write(ByteSink to) {
      to.int64(nonce).varint(held);
    }

    @Override
    public @Nullable String violation() {
      return MessageRules.version(held);
    }
  }

  /**
   * Answers a {@link Ping} that was meant for another member. The header identifies the member that
   * answers.
   */
  record WrongTarget(long nonce, long target) implements ProbeMessage {

    static WrongTarget read(ByteSource in) throws MalformedPacketException {
      return new WrongTarget(in.int64(), in.int64());
    }

    @Override
    public void write(ByteSink to) {
      to.int64(nonce).int64(target);
    }
  }

  /** Asks a relay to ping the target. */
  record PingReq(long nonce, long target) implements ProbeMessage {

    /** Room for the answer, as in a {@link Ping}. */
    private static final int RESERVED = 9;

    static PingReq read(ByteSource in) throws MalformedPacketException {
      PingReq request = new PingReq(in.int64(), in.int64());
      in.skip(RESERVED);
      return request;
    }

    @Override
    public void write(ByteSink to) {
      to.int64(nonce).int64(target).zeros(RESERVED);
    }

    @Override
    public @Nullable String violation() {
      return MessageRules.handle(target);
    }
  }

  /** A relay's answer: the target has answered the relay, in this incarnation. */
  record RelayedAck(long nonce, long target, int incarnation) implements ProbeMessage {

    static RelayedAck read(ByteSource in) throws MalformedPacketException {
      return new RelayedAck(in.int64(), in.int64(), in.incarnation());
    }

    @Override
    public void write(ByteSink to) {
      to.int64(nonce).int64(target).incarnation(incarnation);
    }

    @Override
    public @Nullable String violation() {
      return MessageRules.handle(target);
    }
  }

  /**
   * A relay's answer: the relay is alive, but the target did not answer it in time (Lifeguard's
   * nack).
   */
  record Nack(long nonce, long target) implements ProbeMessage {

    static Nack read(ByteSource in) throws MalformedPacketException {
      return new Nack(in.int64(), in.int64());
    }

    @Override
    public void write(ByteSink to) {
      to.int64(nonce).int64(target);
    }

    @Override
    public @Nullable String violation() {
      return MessageRules.handle(target);
    }
  }

  /**
   * Turns the stream that carries it into a watch link. The target keeps its end open as long as
   * its process runs, and sends a notice before it leaves. It answers as to a {@link Ping}.
   */
  record Watch(long nonce, long target) implements ProbeMessage {

    static Watch read(ByteSource in) throws MalformedPacketException {
      return new Watch(in.int64(), in.int64());
    }

    @Override
    public void write(ByteSink to) {
      to.int64(nonce).int64(target);
    }

    @Override
    public @Nullable String violation() {
      return MessageRules.handle(target);
    }
  }
}
