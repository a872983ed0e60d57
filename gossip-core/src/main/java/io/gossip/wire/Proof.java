package io.gossip.wire;

/** What shows that two processes belong to one cluster. */
public enum Proof {
  /** Nothing does. */
  NONE(0),
  /** Both know the same process of a member, active or departed. */
  MEMBER(1),
  /** A seed of each has just been resolved to the same address, which is not a loopback address. */
  SEED(2);

  final int code;

  Proof(int code) {
    this.code = code;
  }

  /** Returns the proof with this code. A code that only later versions know gives NONE. */
  static Proof ofCode(int code) {
    for (Proof proof : values()) {
      if (proof.code == code) {
        return proof;
      }
    }
    return NONE;
  }
}
