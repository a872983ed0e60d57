package io.gossip.revocation;

import io.gossip.membership.Member;
import io.gossip.membership.NodeId;
import io.gossip.revocation.Revocation.Kind;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The revocations that are in force at a node. Immutable. */
public final class RevocationList {

  /** The list of a node that has heard nothing. */
  public static final RevocationList UNKNOWN = new RevocationList(List.of(), 0, false, null);

  private final Map<String, Revocation> bySubject = new TreeMap<>();
  private final List<Revocation> patterns;
  private final long revision;
  private final boolean isComplete;
  private final @Nullable Instant confirmedAt;

  /** Creates a list. Of two entries for one subject, the one that ends later counts. */
  public RevocationList(
      Collection<Revocation> entries,
      long revision,
      boolean isComplete,
      @Nullable Instant confirmedAt) {
    for (Revocation entry : entries) {
      bySubject.merge(
          key(entry.kind(), entry.subject()),
          entry,
          (one, other) -> one.until().isAfter(other.until()) ? one : other);
    }
    this.patterns =
        bySubject.values().stream().filter(entry -> entry.subject().endsWith("*")).toList();
    this.revision = revision;
    this.isComplete = isComplete;
    this.confirmedAt = confirmedAt;
  }

  /** Returns the entries, ordered by kind and subject. */
  public List<Revocation> entries() {
    return List.copyOf(bySubject.values());
  }

  /** Returns the latest revision of the signed list that this node has heard of; 0 for none. */
  public long revision() {
    return revision;
  }

  /** Returns whether this node holds exactly the signed list of that revision. */
  public boolean isComplete() {
    return isComplete;
  }

  /**
   * Returns the latest time at which this node is known to have had the whole list: by the
   * authority's signature, or by an answer of its own source.
   */
  public Optional<Instant> confirmedAt() {
    return Optional.ofNullable(confirmedAt);
  }

  /** Returns the entry that revokes a member, or the certificate that it announces. */
  public Optional<Revocation> find(Member member) {
    return bySubject.isEmpty()
        ? Optional.empty()
        : find(member.id()).or(() -> CertificateId.of(member).flatMap(this::find));
  }

  /** Returns the entry that revokes an id. */
  public Optional<Revocation> find(NodeId id) {
    return find(Kind.MEMBER, id.value())
        .or(() ->
            patterns.stream()
                .filter(entry ->
                    id.value().regionMatches(0, entry.subject(), 0, entry.subject().length() - 1))
                .findFirst());
  }

  /** Returns the entry that revokes a certificate. */
  public Optional<Revocation> find(CertificateId certificate) {
    return find(Kind.CERTIFICATE, certificate.fingerprint())
        .or(() -> find(Kind.SERIAL, certificate.serial()));
  }

  private Optional<Revocation> find(Kind kind, String subject) {
    return Optional.ofNullable(bySubject.get(key(kind, subject)));
  }

  private static String key(Kind kind, String subject) {
    return kind + " " + subject;
  }
}
