package io.gossip.wire;

import java.util.List;

/**
 * A packet that has been read.
 *
 * @param header the header of the packet
 * @param messages the messages of known types, in the order in which they were written;
 *     unmodifiable
 * @param skipped number of messages of unknown types or tables
 * @param lost 1 if the rest of the packet cannot be read, 0 otherwise; the number of messages in
 *     that rest is unknown, because their beginnings cannot be found
 * @param addressee handle of the process that the packet is meant for; 0 if it names none
 */
public record Packet(Header header, List<Message> messages, int skipped, int lost, long addressee) {

  /** Creates a packet that names no addressee. */
  public Packet(Header header, List<Message> messages, int skipped, int lost) {
    this(header, messages, skipped, lost, 0);
  }
}
