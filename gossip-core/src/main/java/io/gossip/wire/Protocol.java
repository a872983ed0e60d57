package io.gossip.wire;

import io.gossip.membership.ProtocolRange;

/** The protocol versions that this implementation supports. */
public final class Protocol {

  /** The version in which packets are written. */
  public static final int VERSION = 1;

  /**
   * The version that has added range broadcasts. It only adds types of messages, so members
   * announce it in their records, and still write packets in version 1.
   */
  private static final int WITH_BROADCASTS = 2;

  /** The version that has added questions about entries, and tables over streams. */
  private static final int WITH_TABLE_QUESTIONS = 3;

  /** The version that has added message streams. */
  private static final int WITH_MESSAGE_STREAMS = 4;

  /** The version that has added leases, and requests for a status. */
  private static final int WITH_REGISTRY = 5;

  /** The version that has added filters of views, and news of unreachable zones. */
  private static final int WITH_VIEW_FILTERS = 6;

  /** The versions that can be read. */
  public static final ProtocolRange RANGE = new ProtocolRange(VERSION, WITH_VIEW_FILTERS);

  /** The versions of a member without broadcasts. */
  public static final ProtocolRange FIRST = new ProtocolRange(VERSION, VERSION);

  private Protocol() {}

  /** Returns whether a member with these versions passes ranges on. */
  public static boolean hasBroadcasts(ProtocolRange versions) {
    return versions.max() >= WITH_BROADCASTS;
  }

  /** Returns whether a member answers questions about entries, and sends tables over streams. */
  public static boolean hasTableQuestions(ProtocolRange versions) {
    return versions.max() >= WITH_TABLE_QUESTIONS;
  }

  /** Returns whether a member sends and receives messages over streams. */
  public static boolean hasMessageStreams(ProtocolRange versions) {
    return versions.max() >= WITH_MESSAGE_STREAMS;
  }

  /** Returns whether a member holds leases, and takes requests for a status. */
  public static boolean hasRegistry(ProtocolRange versions) {
    return versions.max() >= WITH_REGISTRY;
  }

  /** Returns whether a member answers a {@link ViewFilter}. */
  public static boolean hasViewFilters(ProtocolRange versions) {
    return versions.max() >= WITH_VIEW_FILTERS;
  }

  /** Returns whether a member reads an {@link UnreachableZone}. */
  public static boolean hasUnreachableZones(ProtocolRange versions) {
    return versions.max() >= WITH_VIEW_FILTERS;
  }

  /** Returns the same object for the usual ranges, which all records share. */
  public static ProtocolRange shared(ProtocolRange versions) {
    return versions.equals(RANGE) ? RANGE : versions.equals(FIRST) ? FIRST : versions;
  }
}
