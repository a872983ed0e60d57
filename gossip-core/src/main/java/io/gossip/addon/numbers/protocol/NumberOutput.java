package io.gossip.addon.numbers.protocol;

import io.gossip.membership.Member;
import io.gossip.wire.NumberList;
import java.util.List;

/**
 * Where the protocol of numbers gets and leaves values. An implementation must not call the engine.
 */
public interface NumberOutput {

  /** Returns the present numbers of this node, in the order of their names. */
  List<Double> own();

  /**
   * Passes on the newest numbers of another member.
   *
   * @param lifeNanos the age from which they no longer count
   */
  void received(Member member, NumberList.Line line, long ageNanos, long lifeNanos);
}
