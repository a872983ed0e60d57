package io.gossip.internal.io;

import io.gossip.swim.TokenBucket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Limits how many datagrams each source may send, so that a flood does not reach the decryption. A
 * source that has not shown a key is a stranger. Strangers are counted by IP address, whatever
 * their ports. A source that has shown a key is counted by address and port, and may send more.
 *
 * <p>Addresses can be forged, so all strangers together have limits as well. There are two: one for
 * datagrams that prove nothing, and one for datagrams that name the current process of this node.
 * Only senders that have heard from this process know how to name it, and those that listen on the
 * network. Datagrams of the first kind cannot use up the limit of the second.
 *
 * <p>The number of sources is limited: the source heard longest ago is forgotten first. For the
 * event loop only.
 */
final class SourceRates {

  static final int STRANGER_PER_SECOND = 50;
  static final int MEMBER_PER_SECOND = 2_000;
  static final int MAX_SOURCES = 16_384;

  /**
   * The limit for all strangers together. Each datagram of a stranger needs a key and a cipher:
   * some 5 µs where the code is compiled, and ten times that where it is not. All of them together
   * must not fill a core. A member that starts meets each of the others once.
   */
  static final int ALL_STRANGERS_PER_SECOND = 1_000;

  /**
   * The limit for a loopback address, which all nodes of one machine share and no other machine
   * has.
   */
  static final int LOOPBACK_PER_SECOND = 200_000;

  // The source heard longest ago comes first.
  private final Map<InetAddress, TokenBucket> strangers = new LinkedHashMap<>(16, 0.75f, true);
  private final Map<InetSocketAddress, TokenBucket> members = new LinkedHashMap<>(16, 0.75f, true);

  /** For all strangers whose datagrams prove nothing. */
  private final TokenBucket allStrangers;

  /** For all strangers whose datagrams name the current process of this node. */
  private final TokenBucket allNamingThisProcess;

  SourceRates(long now) {
    allStrangers = TokenBucket.perSecond(ALL_STRANGERS_PER_SECOND, now);
    allNamingThisProcess = TokenBucket.perSecond(ALL_STRANGERS_PER_SECOND, now);
  }

  /**
   * Returns whether one more encrypted datagram may be handled.
   *
   * @param namesThisProcess whether the datagram names the current process of this node, as a
   *     sender can that has heard from it; without this, a known source address proves nothing
   */
  boolean take(InetSocketAddress source, boolean namesThisProcess, long now) {
    TokenBucket known = namesThisProcess ? members.get(source) : null;
    if (known != null) {
      return known.take(now, 1);
    }
    TokenBucket all = namesThisProcess ? allNamingThisProcess : allStrangers;
    // Checked first, because in a flood from forged addresses this limit is the one that refuses.
    return all.has(now, 1) && stranger(source.getAddress(), now).take(now, 1) && all.take(now, 1);
  }

  /** Returns whether one more unencrypted datagram may be handled. */
  boolean takePlain(InetSocketAddress source, long now) {
    TokenBucket known = members.get(source);
    return known != null ? known.take(now, 1) : stranger(source.getAddress(), now).take(now, 1);
  }

  private TokenBucket stranger(InetAddress address, long now) {
    TokenBucket bucket = strangers.get(address);
    if (bucket == null) {
      int rate = address.isLoopbackAddress() ? LOOPBACK_PER_SECOND : STRANGER_PER_SECOND;
      bucket = TokenBucket.perSecond(rate, now);
      add(strangers, address, bucket);
    }
    return bucket;
  }

  /** Remembers that the source holds a key. */
  void addKeyHolder(InetSocketAddress source, long now) {
    if (!members.containsKey(source)) {
      add(members, source, TokenBucket.perSecond(MEMBER_PER_SECOND, now));
    }
  }

  private static <K> void add(Map<K, TokenBucket> buckets, K source, TokenBucket bucket) {
    if (buckets.size() >= MAX_SOURCES) {
      Iterator<K> oldest = buckets.keySet().iterator();
      oldest.next();
      oldest.remove();
    }
    buckets.put(source, bucket);
  }
}
