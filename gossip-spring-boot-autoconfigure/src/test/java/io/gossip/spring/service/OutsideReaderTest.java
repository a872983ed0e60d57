package io.gossip.spring.service;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.membership.Member;
import io.gossip.registry.Lease;
import io.gossip.revocation.RevocationList;
import java.time.Instant;
import java.util.AbstractList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class OutsideReaderTest {

  private final Lease lease = FixedLease.of("old", 81, "UP");
  private int reads;

  private final List<Lease> leases =
      new AbstractList<>() {
        @Override
        public Lease get(int index) {
          reads++;
          return lease;
        }

        @Override
        public int size() {
          return 1;
        }
      };

  private ServiceDirectory members = ServiceDirectory.EMPTY;
  private RevocationList revoked = RevocationList.UNKNOWN;
  private final OutsideReader reader =
      new OutsideReader(() -> leases, () -> members, () -> revoked);

  @Test
  void changeOfAMemberElsewhereReadsNoLease() {
    Member mail = Members.serving("mail-1", "mail", 90);
    OutsideDirectory first = with(mail);
    reads = 0;

    assertThat(with(Members.with(mail, "load", "1"))).isSameAs(first);
    assertThat(with(mail, Members.serving("old-2", "old", 91))).isSameAs(first);
    revoked = new RevocationList(List.of(), 1, true, Instant.EPOCH);
    assertThat(with()).isSameAs(first);

    assertThat(reads).isZero();
  }

  @Test
  void memberAtTheSameAddressHidesTheInstanceUntilItLeaves() {
    Member same = Members.serving("old-1", "old", 81);
    assertThat(with().all()).hasSize(1);

    assertThat(with(same).all()).isEmpty();
    reads = 0;
    assertThat(with(Members.with(same, "load", "1")).all()).isEmpty();
    assertThat(reads).isZero();

    assertThat(with().all()).hasSize(1);
  }

  private OutsideDirectory with(Member... others) {
    members =
        ServiceDirectory.of(
            Members.view(Members.member("self", Map.of()), others), members, true, revoked);
    return reader.current();
  }
}
