package io.gossip.number;

import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;

/**
 * One number of many members, as this node knows it.
 *
 * @param values the recent values, the highest first
 * @param members how many members have the number, with those whose value is missing or too old
 */
public record NumberSummary(List<MemberNumber> values, int members) {

  /** Orders the values. */
  public NumberSummary {
    values =
        values.stream().sorted(Comparator.comparingDouble(MemberNumber::value).reversed()).toList();
  }

  /** Returns the number of values. */
  public int count() {
    return values.size();
  }

  /** Returns the sum; 0 without values. */
  public double sum() {
    return values.stream().mapToDouble(MemberNumber::value).sum();
  }

  /** Returns the average; {@code NaN} without values. */
  public double average() {
    return sum() / count();
  }

  /** Returns the lowest value; {@code NaN} without values. */
  public double min() {
    return values.isEmpty() ? Double.NaN : values.get(count() - 1).value();
  }

  /** Returns the highest value; {@code NaN} without values. */
  public double max() {
    return values.isEmpty() ? Double.NaN : values.get(0).value();
  }

  /** Returns at most {@code count} values, the highest first. */
  public List<MemberNumber> top(int count) {
    return values.stream().limit(count).toList();
  }

  /** Returns the age of the oldest value; zero without values. */
  public Duration oldest() {
    return values.stream()
        .map(MemberNumber::age)
        .max(Comparator.naturalOrder())
        .orElse(Duration.ZERO);
  }

  @Override
  public String toString() {
    return String.format(
        Locale.ROOT,
        "sum %s, from %d of %d members, oldest %.1f s",
        (float) sum(),
        count(),
        members,
        oldest().toMillis() / 1e3);
  }
}
