package io.gossip.addon.registry;

import io.gossip.addon.registry.protocol.Trust;
import io.gossip.crypto.Authority;
import io.gossip.membership.Member;
import io.gossip.netty.Protection;
import io.gossip.netty.Refusals;
import io.gossip.wire.Signature;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Applies the authority and the revocations of a node to leases and statuses. Thread-safe. */
public final class RegistryTrust implements Trust {
  private final Protection protection;
  private final @Nullable Authority authority;

  public RegistryTrust(Protection protection, @Nullable Authority authority) {
    this.protection = protection;
    this.authority = authority;
  }

  /** Returns why a node with this record may not write. */
  Optional<String> whyReadOnly(Member self) {
    if (authority == null && protection.signing() != null) {
      return Optional.of(
          "where members sign, registrations and statuses must be signed too: set gossip.registry.authority at all members");
    }
    if (authority != null && !authority.canSign()) {
      return Optional.of(
          "this node has only the public key of gossip.registry.authority: use a member that has the private key");
    }
    return trusts(self)
        ? Optional.empty()
        : Optional.of("this node is revoked: use another member");
  }

  @Override
  public boolean trusts(Member sender) {
    return protection.revoked().find(sender).isEmpty();
  }

  @Override
  public @Nullable Signature sign(byte[] statement) {
    return authority == null || !authority.canSign()
        ? null
        : new Signature(authority.sign(statement));
  }

  @Override
  public boolean isGenuine(byte[] statement, @Nullable Signature signature) {
    boolean isGenuine =
        authority == null
            ? protection.signing() == null
            : signature != null && authority.hasSigned(statement, signature.bytes());
    if (!isGenuine) {
      protection.refusals().add(null, Refusals.Reason.AUTHORITY, "a registration or status");
    }
    return isGenuine;
  }

  @Override
  public boolean canReplace(byte[] statement, Signature signature) {
    return authority != null && authority.canReplace(statement, signature.bytes());
  }
}
