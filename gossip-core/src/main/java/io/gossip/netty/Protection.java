package io.gossip.netty;

import io.gossip.crypto.Keyring;
import io.gossip.membership.Member;
import io.gossip.membership.OneLine;
import io.gossip.revocation.RevocationList;
import java.net.InetAddress;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The security settings of a node: which addresses and members it accepts, its keys and
 * certificates, and what it has refused. For any thread; the keys may change at any time.
 */
public final class Protection {

  private static final Logger log = LoggerFactory.getLogger(Protection.class);

  private final List<Cidr> networks;
  private final @Nullable Encryption encryption;
  private final @Nullable MemberFilter filter;
  private final AtomicBoolean filterFailed = new AtomicBoolean();
  private final Refusals refusals = new Refusals();
  private final Map<Integer, Long> secondaryUses = new ConcurrentHashMap<>();
  private volatile @Nullable Signing signing;
  private volatile @Nullable Keyring keyring;
  private volatile @Nullable StreamTls tls;
  private volatile Supplier<RevocationList> revoked = () -> RevocationList.UNKNOWN;

  /**
   * Creates the security settings of a node.
   *
   * @param networks the allowed networks, as {@code 10.0.0.0/8}; empty for all addresses
   * @param encryption {@code null} for plain packets
   * @param tls {@code null} for streams without TLS
   * @param signing {@code null} if records are not signed
   * @param filter {@code null} if every member is accepted
   * @throws IllegalArgumentException if one of the networks is not valid
   */
  public Protection(
      List<String> networks,
      @Nullable Encryption encryption,
      @Nullable Tls tls,
      @Nullable Signing signing,
      @Nullable MemberFilter filter) {
    this.networks = networks.stream().map(Cidr::parse).toList();
    this.encryption = encryption;
    this.signing = signing;
    this.filter = filter;
    this.keyring = encryption == null ? null : encryption.keyring();
    this.tls = tls == null ? null : new StreamTls(tls);
  }

  /**
   * Checks networks.
   *
   * @throws IllegalArgumentException if one of them is not valid
   */
  public static void check(List<String> networks) {
    networks.forEach(Cidr::parse);
  }

  /** Returns the current keys; {@code null} for plain packets. */
  public @Nullable Keyring keyring() {
    return keyring;
  }

  /**
   * Replaces the keys.
   *
   * @throws IllegalStateException if the node was built without encryption
   */
  public void keyring(Keyring keys) {
    if (encryption == null) {
      throw new IllegalStateException("cannot set keys: the node was built without encryption");
    }
    keyring = keys;
    secondaryUses.keySet().retainAll(keys.ids());
  }

  /** Counts a packet or stream that has come with this key. Only the node itself may call this. */
  public void noteUse(int keyId) {
    Keyring ring = keyring;
    if (ring != null && ring.primary().id() != keyId) {
      secondaryUses.merge(keyId, 1L, Long::sum);
    }
  }

  /** Returns how many packets and streams have come with a key while it was not the primary one. */
  public long secondaryUses(int keyId) {
    return secondaryUses.getOrDefault(keyId, 0L);
  }

  /**
   * Replaces the certificates, for streams that begin from now on. Open ones stay, so that the
   * watch links do not all close at once.
   *
   * @throws IllegalStateException if the node was built without TLS
   */
  public void tls(Tls other) {
    if (tls == null) {
      throw new IllegalStateException("cannot set certificates: the node was built without TLS");
    }
    tls = new StreamTls(other);
  }

  /** Returns how the node signs; {@code null} if it does not. */
  public @Nullable Signing signing() {
    return signing;
  }

  /** Replaces the key and the rules for signatures, from the next start on. */
  public void signing(@Nullable Signing newSigning) {
    signing = newSigning;
  }

  /** Returns whether streams have TLS. */
  public boolean hasTls() {
    return tls != null;
  }

  /** Returns the TLS of the streams; {@code null} if they have none. */
  @Nullable StreamTls streamTls() {
    return tls;
  }

  /** Sets where the revocations come from. Only the node itself may call this. */
  public void enforce(Supplier<RevocationList> revocations) {
    revoked = revocations;
  }

  /** Returns the revocations that are in force. */
  public RevocationList revoked() {
    return revoked.get();
  }

  /** Returns what was refused, over all runs of the node. */
  public Refusals refusals() {
    return refusals;
  }

  /** Returns whether this node encrypts what it sends. */
  public boolean seals() {
    return encryption != null && encryption.verifyOutgoing();
  }

  /** Returns whether this node refuses what is not encrypted. */
  public boolean refusesPlain() {
    return encryption != null && encryption.verifyIncoming();
  }

  /**
   * Returns whether the application accepts this member and its address is in an allowed network.
   * Without the second check, invented members could make this node send packets to any address.
   */
  public boolean accepts(Member member) {
    if (!allows(member.address().getAddress())) {
      return false;
    }
    if (filter == null) {
      return true;
    }
    try {
      return filter.accepts(member);
    } catch (OutOfMemoryError e) {
      throw e; // says nothing about the filter or the member
    } catch (Throwable e) { // other languages throw checked exceptions
      if (filterFailed.compareAndSet(false, true)) {
        log.warn(
            "The member filter threw an exception for {}, so this member is refused. Correct the"
                + " filter; further exceptions are not logged",
            member.id(),
            OneLine.trace(e));
      }
      return false;
    }
  }

  /** Returns whether packets and streams from this address are read at all. */
  public boolean allows(InetAddress source) {
    if (networks.isEmpty()) {
      return true;
    }
    InetAddress plain = IpAddresses.plain(source);
    return networks.stream().anyMatch(network -> network.contains(plain));
  }
}
