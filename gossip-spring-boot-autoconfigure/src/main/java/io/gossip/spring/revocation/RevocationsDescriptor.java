package io.gossip.spring.revocation;

import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The answer of {@code /actuator/gossiprevocations}.
 *
 * @param revision the latest revision of the signed list; 0 for none
 * @param complete whether this node holds exactly that revision
 * @param confirmedAt when this node last knew that it had the whole list; {@code null} if never
 * @param stale whether that is longer ago than {@code gossip.revocation.stale-after}, or never
 * @param whenStale {@code serve} or {@code refuse}
 * @param writable whether this node can revoke and lift
 * @param refusing why this instance refuses traffic; {@code null} if it does not
 * @param problems what is wrong with the source or the file
 */
public record RevocationsDescriptor(
    long revision,
    boolean complete,
    @Nullable Instant confirmedAt,
    boolean stale,
    String whenStale,
    boolean writable,
    @Nullable String refusing,
    List<String> problems,
    List<Entry> revocations) {

  /**
   * One revocation.
   *
   * @param kind "member", "certificate" or "serial"
   * @param members the ids of the present members to which it applies
   */
  public record Entry(String kind, String subject, Instant until, List<String> members) {}
}
