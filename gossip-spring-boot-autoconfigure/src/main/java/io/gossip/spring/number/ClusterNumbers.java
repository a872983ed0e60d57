package io.gossip.spring.number;

import io.gossip.number.NumberSummary;
import java.util.List;
import java.util.function.DoubleSupplier;

/**
 * Approximate numbers that applications share, such as the length of a queue. Each application can
 * have four, and read all. No method waits for the network. Thread-safe. With {@code
 * gossip.enabled=false}, only the numbers of this application are known.
 *
 * <pre>{@code
 * numbers.set("queue", orders::size);
 * double waiting = numbers.of("queue", "orders").sum();
 * }</pre>
 */
public interface ClusterNumbers {

  /**
   * Sets a number of this application. The value replaces a meter or supplier of this name.
   *
   * @param name 1 to 32 letters, digits, dots, hyphens or underscores
   * @param value {@code NaN} for none
   * @throws IllegalArgumentException if the name is not valid or the fifth of this application, or
   *     if the member's state has no room for it
   */
  void set(String name, double value);

  /**
   * Reads a number from a supplier from now on: four times a second, on a background thread. The
   * number has no value while the supplier throws, or blocks for more than two seconds.
   *
   * @throws IllegalArgumentException as {@link #set(String, double)}
   */
  void set(String name, DoubleSupplier supplier);

  /** Returns the names that active members have, in order. */
  List<String> names();

  /** Returns a number of all active members that have it, this one included. */
  NumberSummary of(String name);

  /** Returns a number of the instances of a service, whatever their status is. */
  NumberSummary of(String name, String service);
}
