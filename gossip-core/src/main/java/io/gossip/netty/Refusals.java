package io.gossip.netty;

import io.gossip.membership.OneLine;
import io.gossip.swim.TokenBucket;
import java.net.InetAddress;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLongArray;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Counts what was refused, by reason. Remembers the latest refusals, and logs each reason at most
 * once a minute. In a flood all refusals are counted, but only some are remembered. For any thread.
 */
@SuppressWarnings("EnumOrdinal") // indexes into an array of this object only
public final class Refusals {

  /** Number of sources that are remembered. */
  static final int MAX_REMEMBERED = 32;

  /**
   * Refusals for one reason that are remembered in a second, and twice that number at once. In a
   * flood it costs more to remember a refusal than to refuse.
   */
  static final int REMEMBERED_PER_SECOND = 100;

  /** The text in place of an address that the sender may have forged. */
  static final String UNPROVEN = "an address that was not proven";

  private static final long LOG_NANOS = Duration.ofMinutes(1).toNanos();

  private static final Logger log = LoggerFactory.getLogger(Refusals.class);

  /** The reasons of refusals. */
  public enum Reason {
    /** The address is outside the allowed networks. */
    ADDRESS(
        "come from an address that is not allowed",
        "If a member has this address, add its network to gossip.security.allowed-networks"),
    /** More packets came than this node accepts, from one source or from all unknown ones. */
    RATE("come faster than this node accepts them", "Find out which process sends so many"),
    /** Not encrypted, where everything must be. */
    PLAIN(
        "are not encrypted, but this node accepts only encrypted ones",
        "If a member sends them, set the same gossip.encryption.keys there, and leave"
            + " gossip.encryption.verify-outgoing on"),
    /** Encrypted, but this node has no keys. */
    NO_KEYS(
        "are encrypted, but this node has no keys",
        "If a member sends them, set the same gossip.encryption.keys at this node"),
    /** Encrypted under a key that is not in the key ring. */
    UNKNOWN_KEY(
        "are encrypted with a key that this node does not hold",
        "If a member sends them, set the same gossip.encryption.keys at both nodes"),
    /** Not genuine: damaged, of another cluster, or invented. */
    FORGED(
        "are not genuine, or of another cluster",
        "If a member sends them, set the same gossip.cluster-name at both nodes"),
    /** Received before, or meant for a previous process of this node or the sender. */
    REPLAYED(
        "were received before",
        "A few are normal. If there are many, find out which process replays them"),
    /** Not a packet of the protocol. */
    MALFORMED("are not valid gossip packets", "The cause may be a port scan"),
    /** A stream whose TLS handshake failed, or whose certificate is not that of a member. */
    TLS(
        "have no TLS that both ends accept",
        "If the other end is a member, check the gossip.ssl properties of both nodes"),
    /** A stream that the other end closed instead of answering the handshake. */
    HANDSHAKE(
        "were closed by the other end instead of answered",
        "If a member runs there, its log says why"),
    /** News of a member that this member has not signed, where members sign. */
    UNSIGNED(
        "contain news of a member that this member has not signed",
        "Set gossip.identity.sign at all members. If it is set, one of them sends false news"),
    /** Signatures that are not checked, because too many before them were false. */
    UNCHECKED(
        "contain too many false signatures, and are not checked for a while",
        "Find out which member sends false news"),
    /** Too many accusations of members that refuted them, where members sign. */
    ACCUSER(
        "accuse members that are alive, and are ignored for five minutes",
        "Check the network connection of the member that sends them"),
    /** A stream without encryption that was opened for another cluster. */
    CLUSTER(
        "are of another cluster",
        "If the sender should join, set the same gossip.cluster-name at both nodes"),
    /** A setting or a revocation that the authority has not signed. */
    AUTHORITY(
        "contain an entry that the authority has not signed",
        "Give all members the same public keys in gossip.settings.authority,"
            + " gossip.revocation.authority and gossip.registry.authority, and write the entry again");

    private final String sentence;
    private final String advice;

    Reason(String sentence, String advice) {
      this.sentence = sentence;
      this.advice = advice;
    }
  }

  /**
   * The refusals of one source for one reason.
   *
   * @param source its address, or {@value #UNPROVEN}
   * @param detail what else is known, such as the id of a key; empty if nothing is
   * @param count how many since the source was last forgotten; in a flood, only those that were
   *     remembered
   * @param last time of the latest refusal
   */
  public record Refused(String source, Reason reason, String detail, long count, Instant last) {}

  private record Key(@Nullable InetAddress source, Reason reason) {
    String sourceText() {
      return source == null ? UNPROVEN : source.getHostAddress();
    }
  }

  private static final class Entry {
    String detail = "";
    long count;
    long lastMillis;
  }

  private final AtomicLongArray counts = new AtomicLongArray(Reason.values().length);
  private final LinkedHashMap<Key, Entry> recent = new LinkedHashMap<>();
  private final Map<Reason, TokenBucket> limits = new EnumMap<>(Reason.class);
  private final Map<Reason, Long> loggedAt = new EnumMap<>(Reason.class);

  /** Creates an empty record of refusals. */
  public Refusals() {}

  /** Returns how many refusals had this reason. */
  public long count(Reason reason) {
    return counts.get(reason.ordinal());
  }

  /** Returns the latest refusals by source, the latest first; at most {@value #MAX_REMEMBERED}. */
  public synchronized List<Refused> recent() {
    List<Refused> list = new ArrayList<>();
    recent.forEach((key, entry) ->
        list.add(
            new Refused(
                key.sourceText(),
                key.reason,
                entry.detail,
                entry.count,
                Instant.ofEpochMilli(entry.lastMillis))));
    Collections.reverse(list);
    return list;
  }

  /**
   * Adds a refusal. Only the node itself may call this.
   *
   * @param source {@code null} if the address of the sender is not proven
   */
  public void add(@Nullable InetAddress source, Reason reason, String detail) {
    add(source, reason, detail, System.nanoTime());
  }

  /** Does the same, for callers that have just read {@code System.nanoTime()}. */
  public void add(@Nullable InetAddress source, Reason reason, String detail, long now) {
    counts.incrementAndGet(reason.ordinal());
    boolean shouldLog;
    Key key = new Key(source, reason);
    synchronized (this) {
      if (!isToBeRemembered(reason, now)) {
        return;
      }
      Entry entry = recent.remove(key);
      if (entry == null) {
        entry = new Entry();
      }
      entry.detail = OneLine.of(detail);
      entry.count++;
      entry.lastMillis = System.currentTimeMillis();
      if (recent.size() >= MAX_REMEMBERED) {
        makeRoom(reason);
      }
      recent.put(key, entry);
      shouldLog = isToBeLogged(reason, now);
    }
    if (shouldLog) {
      log.warn(
          "Gossip {} {} {}{}. {}. Further ones are counted and not logged for a minute",
          subject(reason),
          key.sourceText(),
          reason.sentence,
          detail.isEmpty() ? "" : " (" + OneLine.of(detail) + ")",
          reason.advice);
    }
  }

  private static String subject(Reason reason) {
    return switch (reason) {
      case TLS -> "streams with";
      case HANDSHAKE -> "streams to";
      default -> "packets from";
    };
  }

  private boolean isToBeRemembered(Reason reason, long now) {
    TokenBucket limit = limits.get(reason);
    if (limit == null) {
      limit = TokenBucket.perSecond(REMEMBERED_PER_SECOND, now);
      limits.put(reason, limit);
    }
    return limit.take(now, 1);
  }

  /**
   * Forgets one refusal. A flood of refusals for one reason does not replace those for other
   * reasons.
   */
  private void makeRoom(Reason reason) {
    List<Key> alike = recent.keySet().stream().filter(key -> key.reason == reason).toList();
    recent.remove(
        alike.size() >= MAX_REMEMBERED / 2 ? alike.get(0) : recent.keySet().iterator().next());
  }

  private boolean isToBeLogged(Reason reason, long now) {
    Long last = loggedAt.get(reason);
    if (last != null && now - last < LOG_NANOS) {
      return false;
    }
    loggedAt.put(reason, now);
    return true;
  }
}
