package io.gossip.swim;

/**
 * A rate limit that allows bursts. It holds tokens up to its capacity, and is refilled at a
 * constant rate. It is full at first.
 *
 * <p>What cannot wait {@linkplain #spend spends} tokens even if there are none left; what can wait
 * then waits until this debt is paid. An amount above the capacity is granted when the bucket is
 * full, so that nothing waits for ever. A bucket with capacity 0 grants nothing at all.
 */
public final class TokenBucket {
  /**
   * Allows for rounding errors, so that {@link #take} succeeds when {@link #availableAt} says so.
   */
  private static final double ROUNDING = 1e-6;

  private static final double NANOS_PER_SECOND = 1e9;

  private final double capacity;
  private final double perNano;
  private double tokens;
  private long refilledAt;

  public TokenBucket(double capacity, double perSecond) {
    if (!(capacity >= 0 && perSecond >= 0)) {
      throw new IllegalArgumentException(
          "capacity and rate must not be negative, but were " + capacity + ", " + perSecond);
    }
    this.capacity = capacity;
    this.perNano = perSecond / NANOS_PER_SECOND;
    this.tokens = capacity;
  }

  /** Returns a bucket that holds the tokens of two seconds. The time may be negative. */
  public static TokenBucket perSecond(double rate, long now) {
    TokenBucket bucket = new TokenBucket(2 * rate, rate);
    bucket.refilledAt = now;
    return bucket;
  }

  /** Returns the tokens that are there; negative while there is a debt. */
  public double level(long now) {
    refill(now);
    return tokens;
  }

  /** Returns whether the amount is there. */
  public boolean has(long now, double amount) {
    refill(now);
    return missing(amount) <= ROUNDING;
  }

  /**
   * Takes the amount if it is there, and returns true; otherwise takes nothing and returns false.
   */
  public boolean take(long now, double amount) {
    if (!has(now, amount)) {
      return false;
    }
    tokens -= amount;
    return true;
  }

  /** Returns when {@link #take} of this amount will succeed; {@link Long#MAX_VALUE} for never. */
  public long availableAt(long now, double amount) {
    refill(now);
    double missing = missing(amount);
    if (missing <= ROUNDING) {
      return now;
    }
    double wait = Math.ceil(missing / perNano); // infinite if nothing is refilled
    return wait < Long.MAX_VALUE - now ? now + (long) wait : Long.MAX_VALUE;
  }

  /** Takes the amount even if it is not there. The debt is at most what one second refills. */
  public void spend(long now, double amount) {
    refill(now);
    tokens = Math.max(tokens - amount, -perNano * NANOS_PER_SECOND);
  }

  private double missing(double amount) {
    if (capacity == 0) {
      return amount > 0 ? Double.POSITIVE_INFINITY : 0;
    }
    return Math.min(amount, capacity) - tokens;
  }

  private void refill(long now) {
    if (now - refilledAt > 0) {
      tokens = Math.min(capacity, tokens + (now - refilledAt) * perNano);
      refilledAt = now;
    }
  }
}
