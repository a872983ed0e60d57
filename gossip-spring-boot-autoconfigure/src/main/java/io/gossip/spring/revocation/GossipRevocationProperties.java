package io.gossip.spring.revocation;

import java.time.Duration;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * The properties {@code gossip.revocation.*}.
 *
 * @param authority SSL bundle with the Ed25519 certificates of the authority in its trust store. A
 *     member with the private key in its key store signs the list.
 * @param file File in which the list survives a restart of all members.
 * @param interval Time between two calls of a RevocationSource bean, and between two confirmations
 *     of the signed list.
 * @param sourceTimeout Time after which a call of a RevocationSource bean counts as failed.
 * @param staleAfter Time without a confirmation or an answer after which the list is stale.
 * @param startupTimeout Longest time that the start waits for the list.
 * @param whenStale Whether this instance serves or refuses traffic while its list is stale. Only
 *     serve-without-list serves before the first list.
 */
@ConfigurationProperties("gossip.revocation")
public record GossipRevocationProperties(
    @Nullable String authority,
    @Nullable String file,
    @DefaultValue("30s") Duration interval,
    @DefaultValue("10s") Duration sourceTimeout,
    @DefaultValue("5m") Duration staleAfter,
    @DefaultValue("5s") Duration startupTimeout,
    @DefaultValue("serve") WhenStale whenStale) {

  /** What an instance does while it cannot know whether it is revoked. */
  public enum WhenStale {
    /** It goes on with the list that it has, but waits for the first one. */
    SERVE,
    /** It also serves before the first list, as an issuer must that is itself a member. */
    SERVE_WITHOUT_LIST,
    /** It refuses traffic like a revoked instance. */
    REFUSE
  }
}
