package io.gossip.crypto;

/**
 * The limits of a {@link PacketCipher}: the length of a session and the sizes of the tables.
 *
 * @param sessionPackets number of packets after which a new session replaces the old one; at most
 *     2^32 - 1, because the counter has 32 bits
 * @param senders number of sessions whose received packets are remembered; one for each member, and
 *     some more for members that have restarted
 * @param greeted number of remembered sessions that have only been answered with a HELLO
 * @param addresses number of addresses whose session is remembered
 * @param kept number of addresses for which the last packet is kept in case it must be sent again
 */
public record PacketLimits(long sessionPackets, int senders, int greeted, int addresses, int kept) {

  /**
   * The default limits. AES-GCM may seal 2^28 packets with one key if none is longer than 2,048
   * bytes (RFC 9001, appendix B.1.1). At 20 packets a second this takes 155 days. A sender takes
   * about 370 bytes of memory, so a full table of senders takes 12 MB.
   */
  public static final PacketLimits DEFAULT = new PacketLimits(1L << 28, 32_768, 256, 32_768, 256);

  /** Checks the limits. */
  public PacketLimits {
    if (sessionPackets < 1 || sessionPackets > 0xFFFF_FFFFL) {
      throw new IllegalArgumentException(
          "sessionPackets must be from 1 to 2^32 - 1, but was " + sessionPackets);
    }
    positive("senders", senders);
    positive("greeted", greeted);
    positive("addresses", addresses);
    positive("kept", kept);
  }

  private static void positive(String name, int value) {
    if (value < 1) {
      throw new IllegalArgumentException(name + " must be positive, but was " + value);
    }
  }
}
