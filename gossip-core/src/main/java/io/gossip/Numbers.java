package io.gossip;

import io.gossip.membership.Member;
import io.gossip.number.MemberNumber;
import io.gossip.number.NumberSummary;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Approximate numbers that members share, such as the length of a queue. A lost one is not
 * repaired: the next one follows. Thread-safe.
 *
 * <pre>{@code
 * node.numbers().set("queue", orders.size());
 * double waiting = node.numbers().of("queue").sum();
 * }</pre>
 */
public interface Numbers {

  /**
   * Sets a number of this node. It is cheap, and can be called before the start. The others get the
   * latest value about once a second, with an error of at most 0.4 %.
   *
   * @param name 1 to 32 letters, digits, dots, hyphens or underscores
   * @param value {@code NaN} or infinite for none
   * @throws IllegalArgumentException if the name is not valid or the fifth of this node, or if the
   *     node's state has no room for it
   */
  void set(String name, double value);

  /** Returns the names that active members have, in order. */
  List<String> names();

  /** Returns a number of all active members that have it, this one included. */
  default NumberSummary of(String name) {
    return of(name, member -> true);
  }

  /** Returns a number of some active members. */
  NumberSummary of(String name, Predicate<Member> which);

  /** Returns a number of one member, if a recent value is known. */
  Optional<MemberNumber> find(String name, Member member);
}
