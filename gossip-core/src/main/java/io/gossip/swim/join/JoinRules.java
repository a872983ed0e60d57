package io.gossip.swim.join;

import io.gossip.membership.AddressText;
import io.gossip.membership.Member;
import io.gossip.swim.detect.DepartedCleanup;
import io.gossip.swim.detect.LocalMember;
import io.gossip.swim.detect.MemberRecords;
import io.gossip.swim.kernel.Kernel;
import io.gossip.swim.view.AddressFamilies;
import io.gossip.wire.JoinMessage.Join;
import io.gossip.wire.Protocol;
import io.gossip.wire.RefusalReason;
import io.gossip.wire.Update;
import java.net.InetSocketAddress;
import org.jspecify.annotations.Nullable;

/** The rules for joiners that need no question to another node. */
final class JoinRules {

  /** The reason why a joiner is refused; {@code detail} completes "refused: ...". */
  record Refusal(RefusalReason reason, String detail) {}

  private final LocalMember self;
  private final Kernel kernel;
  private final DepartedCleanup departedCleanup;
  private final MemberRecords records;
  private final Proofs proofs;

  JoinRules(
      Kernel kernel,
      LocalMember self,
      DepartedCleanup departedCleanup,
      MemberRecords records,
      Proofs proofs) {
    this.kernel = kernel;
    this.self = self;
    this.departedCleanup = departedCleanup;
    this.records = records;
    this.proofs = proofs;
  }

  /** Returns whether a joiner has shown that it belongs to this cluster. */
  boolean belongs(Join join) {
    return proofs.belongs(join);
  }

  /** Returns whether the joiner is a newer process with this node's id, and would be accepted. */
  boolean isSuccessor(long now, long stream, Update.Alive record) {
    Member own = kernel.list.self().member;
    return record.id().equals(own.id())
        && record.generation() > own.generation()
        && !self.isFuture(now, record.generation())
        && checkIdentity(stream, record) == null;
  }

  /** Returns why a joiner with this record is refused; {@code null} if it is not. */
  @Nullable Refusal check(long now, long stream, Update.Alive record) {
    if (!Protocol.RANGE.overlaps(record.protocol())) {
      return new Refusal(
          RefusalReason.VERSION,
          "this seed speaks protocol version " + Protocol.RANGE + ", not " + record.protocol());
    }
    if (record.protocol().max() < Protocol.REQUIRED) {
      return new Refusal(
          RefusalReason.VERSION,
          "this seed needs protocol version "
              + Protocol.REQUIRED
              + ", but your node has only "
              + record.protocol()
              + ". Upgrade all members to 661aeba6 first");
    }
    if (self.isFuture(now, record.generation())) {
      return new Refusal(
          RefusalReason.FUTURE_GENERATION,
          "generation " + record.generation() + " is more than a year ahead of this seed's clock");
    }
    if (self.isRefusedAsFuture()) { // the joiner would refuse this node as a member
      return new Refusal(
          RefusalReason.FUTURE_GENERATION,
          "this node's own clock is more than a year ahead of the clocks of others");
    }
    if (kernel.list.find(record.id()) == null && !departedCleanup.hasRoom(now)) {
      return new Refusal(RefusalReason.FULL, "this seed's view is full");
    }
    if (record.id().equals(kernel.list.self().member.id())) {
      return new Refusal(RefusalReason.CONFLICT, "this seed itself has the id " + record.id());
    }
    return checkIdentity(stream, record);
  }

  /**
   * Returns the refusal of a joiner that may have no way to the address family of this node; {@code
   * null} if it has shown one. The detail ends with the address at which it can show that.
   */
  @Nullable Refusal checkFamily(long stream, Update.Alive record) {
    InetSocketAddress own = kernel.list.self().address();
    InetSocketAddress end = kernel.output.otherEnd(stream);
    if (end == null
        || kernel.list.find(record.handle()) != null
        || !AddressFamilies.differ(own, record.address())
        || !AddressFamilies.differ(own, end)) {
      return null;
    }
    return new Refusal(
        RefusalReason.FAMILY,
        "you announce an "
            + AddressFamilies.of(record.address())
            + " address, and this seed an "
            + AddressFamilies.of(own)
            + " address. Set gossip.advertise.family at all members to a family that each host has,"
            + " or let your host reach this seed at "
            + AddressText.of(own));
  }

  private @Nullable Refusal checkIdentity(long stream, Update.Alive record) {
    if (!kernel.output.allows(record.address().getAddress())) {
      return new Refusal(
          RefusalReason.IDENTITY,
          "the announced address "
              + AddressText.of(record.address())
              + " is not in gossip.security.allowed-networks of this seed");
    }
    if (!kernel.output.accepts(records.record(record))) {
      return new Refusal(
          RefusalReason.IDENTITY, "the application of this seed does not want it (MemberFilter)");
    }
    if (!kernel.output.permits(stream, record.id())) {
      return new Refusal(
          RefusalReason.IDENTITY, "the certificate that was shown does not name " + record.id());
    }
    return kernel.signatures.admits(record, null)
        ? null
        : new Refusal(RefusalReason.IDENTITY, "this seed accepts only members that sign");
  }
}
