package io.gossip.crypto;

import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * One direction of a sealed stream. Both sides number its frames from 1 and do not send the
 * numbers, so a stream with a missing, repeated or moved frame cannot be opened.
 */
final class Direction {

  /** The size of the length field, which the tag authenticates together with the frame. */
  private static final int LENGTH_BYTES = 4;

  private final Subkey key;
  private final Gcm gcm;
  private final long maxFrames;
  private long counter;

  /** Holds the length of a frame, then the frame. */
  private byte[] buffer = new byte[0];

  private byte[] plain = new byte[0];

  Direction(Gcm gcm, Subkey key, long maxFrames) {
    this.gcm = gcm;
    this.key = key;
    this.maxFrames = maxFrames;
  }

  /** Returns the sealed frame, or {@code null} if the limit of frames has been reached. */
  @Nullable ByteBuffer seal(ByteBuffer message) {
    if (isExhausted()) {
      return null;
    }
    int length = message.remaining();
    int sealed = length + Gcm.TAG_BYTES;
    begin(sealed);
    message.get(message.position(), buffer, LENGTH_BYTES, length);
    gcm.seal(key, ++counter, buffer, LENGTH_BYTES, length);
    return ByteBuffer.wrap(buffer, LENGTH_BYTES, sealed);
  }

  /** Returns the content of the frame, or {@code null} if its tag is invalid. */
  @Nullable ByteBuffer open(ByteBuffer frame) {
    int sealed = frame.remaining();
    begin(sealed);
    frame.get(frame.position(), buffer, LENGTH_BYTES, sealed);
    if (plain.length < sealed) {
      plain = new byte[sealed];
    }
    int length = gcm.open(key, ++counter, buffer, LENGTH_BYTES, sealed, plain);
    return length < 0 ? null : ByteBuffer.wrap(plain, 0, length);
  }

  boolean isExhausted() {
    return counter == maxFrames;
  }

  void wipe() {
    key.wipe();
  }

  private void begin(int sealed) {
    if (buffer.length < LENGTH_BYTES + sealed) {
      buffer = new byte[LENGTH_BYTES + sealed];
    }
    ByteBuffer.wrap(buffer).putInt(0, sealed);
  }
}
