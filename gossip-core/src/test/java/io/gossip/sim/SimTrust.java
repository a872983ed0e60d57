package io.gossip.sim;

import io.gossip.addon.registry.protocol.Trust;
import io.gossip.membership.Member;
import io.gossip.membership.Sha256;
import io.gossip.wire.Signature;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** An authority whose signature is a hash of its key and the statement. All begin with key 0. */
public final class SimTrust implements Trust {
  private List<Integer> keys = List.of(0);

  /** Signs with the first of these keys from now on, and trusts them all. */
  public void use(Integer... trusted) {
    keys = List.of(trusted);
  }

  @Override
  public boolean trusts(Member sender) {
    return true;
  }

  @Override
  public Signature sign(byte[] statement) {
    return signature(keys.get(0), statement);
  }

  @Override
  public boolean isGenuine(byte[] statement, @Nullable Signature signature) {
    return signature != null
        && keys.stream().anyMatch(key -> signature(key, statement).equals(signature));
  }

  @Override
  public boolean canReplace(byte[] statement, Signature signature) {
    return !sign(statement).equals(signature);
  }

  private static Signature signature(int key, byte[] statement) {
    return new Signature(
        Arrays.copyOf(Sha256.of(new byte[] {(byte) key}, statement), Signature.BYTES));
  }
}
