package io.gossip.wire;

import io.gossip.membership.ProtocolRange;

/** The protocol versions that this implementation supports. */
public final class Protocol {

  /** The version in which packets are written. Later versions have only added types of messages. */
  public static final int VERSION = 1;

  /** The version that each member must announce at least: that of 661aeba6. */
  public static final int REQUIRED = 6;

  /** The versions that this node announces. */
  public static final ProtocolRange RANGE = new ProtocolRange(VERSION, REQUIRED);

  private Protocol() {}

  /** Returns the same object for the usual range, which all records share. */
  public static ProtocolRange shared(ProtocolRange versions) {
    return versions.equals(RANGE) ? RANGE : versions;
  }
}
