package io.gossip.fuzz;

import io.gossip.membership.Identity;
import io.gossip.sim.SimSigner;
import io.gossip.wire.Message;
import io.gossip.wire.Signature;
import io.gossip.wire.SignedBytes;
import io.gossip.wire.Update;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Signs messages with the key of the right member, with the key of another member, or not at all.
 */
final class FuzzSigner {

  private static final long HASH = Packets.CLUSTER_HASH;

  private final Map<Long, String> names;

  /** The last record of each member. Refutations refer to it. */
  private final Map<Long, Update.Alive> records = new HashMap<>();

  /**
   * Creates a signer.
   *
   * @param names the names of the members by handle; each member with a name has a key
   */
  FuzzSigner(Map<Long, String> names) {
    this.names = names;
  }

  Message sign(Choices choices, Message message) {
    int choice = choices.below(4);
    if (choice == 0) {
      return message;
    }
    String other = choice == 1 ? "f" : null;
    return switch (message) {
      case Update.Alive alive ->
          record(alive, SimSigner.of(other == null ? alive.id().value() : other));
      case Update.Refuted refuted -> refuted(refuted, other);
      case Update.Left left -> {
        byte[] statement = SignedBytes.left(HASH, left.handle(), left.incarnation());
        yield new Update.Left(
            left.handle(), left.incarnation(), sign(left.handle(), other, statement));
      }
      case Update.State state -> state(state, other);
      case Update.Suspect(long handle, int incarnation, var charges) ->
          new Update.Suspect(handle, incarnation, charges(handle, incarnation, charges, other));
      case Update.Dead(long handle, int incarnation, var charges) ->
          new Update.Dead(handle, incarnation, charges(handle, incarnation, charges, other));
      default -> message;
    };
  }

  private Update.Alive record(Update.Alive alive, SimSigner by) {
    records.put(new Identity(alive.id(), alive.generation()).handle(), alive);
    return new Update.Alive(
        alive.id(),
        alive.generation(),
        alive.incarnation(),
        alive.address(),
        alive.zone(),
        alive.protocol(),
        alive.stateVersion(),
        by.key(),
        by.sign(SignedBytes.record(HASH, alive, by.key())));
  }

  private Message refuted(Update.Refuted refuted, @Nullable String other) {
    Update.Alive record = records.get(refuted.handle());
    if (record == null) {
      return refuted;
    }
    Update.Alive raised = record.withIncarnation(refuted.incarnation(), null);
    SimSigner by = SimSigner.of(other == null ? record.id().value() : other);
    return new Update.Refuted(
        refuted.handle(), refuted.incarnation(), record(raised, by).signature());
  }

  private Update.State state(Update.State state, @Nullable String other) {
    byte[] statement = SignedBytes.state(HASH, state.handle(), state.to(), state.entries());
    return new Update.State(
        state.handle(),
        state.from(),
        state.to(),
        state.target(),
        state.purged(),
        state.entries(),
        sign(state.handle(), other, statement));
  }

  private List<Update.Charge> charges(
      long handle, int incarnation, List<Update.Charge> charges, @Nullable String other) {
    List<Update.Charge> signed = new ArrayList<>();
    for (Update.Charge charge : charges) {
      byte[] statement =
          SignedBytes.accusationBytes(
              HASH, handle, incarnation, charge.accuser(), charge.evidence());
      signed.add(
          new Update.Charge(
              charge.accuser(), charge.evidence(), sign(charge.accuser(), other, statement)));
    }
    return signed;
  }

  private Signature sign(long owner, @Nullable String other, byte[] statement) {
    return SimSigner.of(other == null ? names.getOrDefault(owner, "nobody") : other)
        .sign(statement);
  }
}
