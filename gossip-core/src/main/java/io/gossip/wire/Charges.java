package io.gossip.wire;

import io.gossip.membership.Evidence;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The bytes and the rules of the accusations in a suspicion or a death. */
final class Charges {

  private static final int LEAST_CHARGE = 8 + 1;

  private Charges() {}

  static List<Update.Charge> read(ByteSource in) throws MalformedPacketException {
    int count = in.count(Limits.CHARGES, LEAST_CHARGE);
    List<Update.Charge> charges = new ArrayList<>(count);
    for (int i = 0; i < count; i++) {
      long accuser = in.int64();
      Evidence evidence = EvidenceCode.evidence(in.int8());
      if (evidence == null) {
        throw MalformedPacketException.malformed("evidence of an unknown kind");
      }
      charges.add(new Update.Charge(accuser, evidence));
    }
    if (in.skipMarker(Signature.MARKER)) {
      int signed = in.int8();
      for (int i = 0; i < count; i++) {
        if ((signed & 1 << i) != 0) {
          Update.Charge charge = charges.get(i);
          Signature signature = Signature.read(in);
          charges.set(i, new Update.Charge(charge.accuser(), charge.evidence(), signature));
        }
      }
    }
    return Collections.unmodifiableList(charges);
  }

  /** The signatures follow all accusations, behind a byte with a bit for each signed one. */
  static void write(List<Update.Charge> charges, ByteSink to) {
    to.list(
        charges, (each, sink) -> sink.int64(each.accuser()).int8(EvidenceCode.of(each.evidence())));
    int signed = 0;
    for (int i = 0; i < charges.size(); i++) {
      signed |= charges.get(i).signature() == null ? 0 : 1 << i;
    }
    if (signed != 0) {
      to.int8(Signature.MARKER).int8(signed);
      for (Update.Charge charge : charges) {
        if (charge.signature() != null) {
          charge.signature().write(to);
        }
      }
    }
  }

  static @Nullable String violation(long handle, List<Update.Charge> charges) {
    if (charges.size() > Limits.CHARGES) {
      return "more than " + Limits.CHARGES + " accusers";
    }
    for (int i = 0; i < charges.size(); i++) {
      long accuser = charges.get(i).accuser();
      if (accuser == 0) {
        return "an accuser with handle 0";
      }
      for (int j = 0; j < i; j++) {
        if (charges.get(j).accuser() == accuser) {
          return "one accuser twice";
        }
      }
    }
    return MessageRules.handle(handle);
  }
}
