package io.gossip.addon.messages.protocol.stream;

import io.gossip.wire.Payload;
import io.gossip.wire.Signature;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The bytes of {@link Frame}s: a type, numbers of eight bytes, and then signature and messages. */
public final class FrameFormat {

  /** The size of the largest frame. */
  public static final int MOST_BYTES = Batch.MESSAGE_BYTES + 128;

  private static final int HELLO = 1;
  private static final int WELCOME = 2;
  private static final int OFFER = 3;
  private static final int FOLLOW = 4;
  private static final int UNFOLLOW = 5;
  private static final int DATA = 6;
  private static final int SIGNED_DATA = 7;
  private static final int CONFIRM = 8;

  private static final int HASH_BYTES = 32;

  /** Sums of numbers and times below this one do not overflow. */
  static final long NUMBER_LIMIT = 1L << 60;

  private FrameFormat() {}

  /** Returns the bytes of a frame in parts, so that a batch need not be copied. */
  public static List<ByteBuffer> write(Frame frame) {
    return switch (frame) {
      case Frame.Data data -> {
        Signature signature = data.signature();
        ByteBuffer head =
            head(
                signature == null ? DATA : SIGNED_DATA,
                data.publisher(),
                data.last(),
                data.ageNanos());
        yield signature == null
            ? List.of(head, data.batch().bytes())
            : List.of(head, ByteBuffer.wrap(signature.bytes()), data.batch().bytes());
      }
      case Frame.Confirm confirm ->
          List.of(
              head(
                  CONFIRM,
                  confirm.publisher(),
                  confirm.skipped(),
                  confirm.last(),
                  confirm.frames()));
      case Frame.Offer offer -> {
        ByteBuffer head =
            head(
                OFFER,
                offer.publisher(),
                offer.tooEarly(),
                offer.dropped(),
                offer.last(),
                offer.ageNanos());
        yield offer.proof() == null ? List.of(head) : List.of(head, bytesOf(offer.proof()));
      }
      case Frame.Follow follow -> List.of(head(FOLLOW, follow.publisher(), follow.after()));
      case Frame.Unfollow unfollow -> List.of(head(UNFOLLOW, unfollow.publisher()));
      case Frame.Hello hello -> List.of(head(HELLO, hello.sender(), hello.listener()));
      case Frame.Welcome welcome -> List.of(head(WELCOME, welcome.listeningNanos()));
    };
  }

  /** Reads a frame without changing its buffer. Returns {@code null} if it is not valid. */
  public static @Nullable Frame read(ByteBuffer bytes) {
    ByteBuffer from = bytes.slice();
    try {
      Frame frame =
          switch (from.get()) {
            case HELLO -> new Frame.Hello(from.getLong(), from.getLong());
            case WELCOME -> new Frame.Welcome(number(from));
            case OFFER -> readOffer(from);
            case FOLLOW -> new Frame.Follow(from.getLong(), number(from));
            case UNFOLLOW -> new Frame.Unfollow(from.getLong());
            case DATA -> readData(from, false);
            case SIGNED_DATA -> readData(from, true);
            case CONFIRM ->
                new Frame.Confirm(from.getLong(), number(from), number(from), number(from));
            default -> null;
          };
      return from.hasRemaining() ? null : frame;
    } catch (BufferUnderflowException | ArithmeticException e) {
      return null;
    }
  }

  private static ByteBuffer head(int type, long... numbers) {
    ByteBuffer head = ByteBuffer.allocate(1 + numbers.length * Long.BYTES).put((byte) type);
    for (long number : numbers) {
      head.putLong(number);
    }
    return head.flip();
  }

  private static ByteBuffer bytesOf(Frame.SignedHash proof) {
    return ByteBuffer.allocate(Long.BYTES + HASH_BYTES + Signature.BYTES)
        .putLong(proof.last())
        .put(proof.hash().bytes())
        .put(proof.signature().bytes())
        .flip();
  }

  private static @Nullable Frame readOffer(ByteBuffer from) {
    Frame.Offer offer =
        new Frame.Offer(
            from.getLong(),
            number(from),
            number(from),
            number(from),
            number(from),
            from.hasRemaining()
                ? new Frame.SignedHash(
                    number(from), new Payload(take(from, HASH_BYTES)), signature(from))
                : null);
    boolean isValid =
        Math.max(offer.tooEarly(), offer.dropped()) <= offer.last()
            && (offer.proof() == null || offer.last() <= offer.proof().last());
    return isValid ? offer : null;
  }

  private static @Nullable Frame readData(ByteBuffer from, boolean isSigned) {
    long publisher = from.getLong();
    long last = number(from);
    long age = number(from);
    Signature signature = isSigned ? signature(from) : null;
    Batch batch = Batch.read(from);
    return batch == null || batch.count() > last
        ? null
        : new Frame.Data(publisher, last, age, signature, batch);
  }

  private static long number(ByteBuffer from) {
    long number = from.getLong();
    if (number < 0 || number >= NUMBER_LIMIT) {
      throw new ArithmeticException("a number out of range");
    }
    return number;
  }

  private static Signature signature(ByteBuffer from) {
    return new Signature(take(from, Signature.BYTES));
  }

  private static byte[] take(ByteBuffer from, int length) {
    byte[] bytes = new byte[length];
    from.get(bytes);
    return bytes;
  }
}
