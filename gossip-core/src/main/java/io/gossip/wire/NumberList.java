package io.gossip.wire;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The numbers of members in one round.
 *
 * @param isReport whether a member sends its own to the collector; otherwise the collector tells
 *     all members
 * @param round counts up, and wraps around
 * @param ageMillis the time since the collector got the first of them
 */
public record NumberList(boolean isReport, int round, long ageMillis, List<Line> lines)
    implements AddOnMessage {

  /** The most bytes of this message without its lines. */
  public static final int OVERHEAD = 3 + 1 + 5 + 6 + 2;

  /** The most bytes of a line. */
  public static final int LINE_BYTES = Long.BYTES + 1 + Limits.NUMBERS * Short.BYTES;

  private static final int NONE = 0x7FC0;
  private static final float LARGEST = Float.intBitsToFloat(0x7F7F_0000);

  /**
   * The numbers of one member, in the order of the names in its state.
   *
   * @param codes the upper 16 bits of each as a {@code float} (bfloat16)
   */
  public record Line(long handle, List<Short> codes) {

    /** Returns the line with the nearest codes. */
    public static Line of(long handle, List<Double> values) {
      return new Line(handle, values.stream().map(NumberList::encode).toList());
    }

    /** Returns a value; {@code NaN} if there is none. */
    public double value(int index) {
      float value =
          index < codes.size() ? Float.intBitsToFloat(codes.get(index) << Short.SIZE) : Float.NaN;
      return Float.isFinite(value) ? value : Double.NaN;
    }

    private static Line read(ByteSource in) throws MalformedPacketException {
      return new Line(in.int64(), in.list(Limits.NUMBERS, Short.BYTES, () -> (short) in.int16()));
    }

    private void write(ByteSink to) {
      to.int64(handle).list(codes, (code, sink) -> sink.int16(code));
    }
  }

  /** Returns this list after more time has passed. */
  public NumberList olderBy(long nanos) {
    return new NumberList(
        isReport, round, Math.min(Limits.MAX_AGE_MILLIS, ageMillis + nanos / 1_000_000), lines);
  }

  @Override
  public void write(ByteSink to) {
    to.flag(isReport).incarnation(round).varint(ageMillis).list(lines, Line::write);
  }

  static NumberList read(ByteSource in) throws MalformedPacketException {
    return new NumberList(
        in.flag(),
        in.incarnation(),
        in.varint(Limits.MAX_AGE_MILLIS),
        in.list(Integer.MAX_VALUE, Long.BYTES + 1, () -> Line.read(in)));
  }

  @Override
  public @Nullable String violation() {
    if (lines.isEmpty()
        || (isReport && lines.size() > 1)
        || ageMillis < 0
        || ageMillis > Limits.MAX_AGE_MILLIS) {
      return "a count or an age out of range";
    }
    return lines.stream().anyMatch(line -> line.handle == 0 || line.codes.size() > Limits.NUMBERS)
        ? "a handle of 0, or too many numbers"
        : null;
  }

  private static short encode(double value) {
    int bits = Float.floatToIntBits((float) Math.max(-LARGEST, Math.min(LARGEST, value)));
    return (short) (Double.isFinite(value) ? (bits + 0x8000) >>> Short.SIZE : NONE);
  }
}
