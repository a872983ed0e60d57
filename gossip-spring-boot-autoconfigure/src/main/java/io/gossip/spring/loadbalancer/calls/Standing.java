package io.gossip.spring.loadbalancer.calls;

/** What calls have shown about an instance that does not simply get its turn. */
public enum Standing {
  /** It accepts no connections. */
  CLOSED,
  /** It is much worse than its peers, and gets no call now. */
  QUARANTINED,
  /** It has waited long enough, and one call may try it. */
  ON_TRIAL,
  /** It fails, but is called because it is not known to be worse than most peers. */
  FAILING,
  /** Calls queue up in it, and it takes a turn only while it has few. */
  OVERLOADED,
  /** It is new, and takes only some of its turns while it is slower than its peers. */
  NEW
}
