package io.gossip.spring.keys;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.crypto.Key;
import io.gossip.crypto.Keyring;
import io.gossip.membership.Member;
import io.gossip.spring.service.Members;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

class KeyRotationTest {

  private static final SplittableRandom RANDOM = new SplittableRandom(1);
  private static final Key OLD = Key.random(RANDOM);
  private static final Key NEW = Key.random(RANDOM);
  private static final Duration RETIRE_AFTER = Duration.ofMinutes(10);
  private static final Keyring RING = Keyring.of(OLD);
  private static final Keyring CHANGED = Keyring.of(NEW);

  private long usesOfOldKey;
  private long usesOfNewKey;
  private final Stragglers stragglers =
      new Stragglers(id -> id == OLD.id() ? usesOfOldKey : usesOfNewKey);
  private final KeyRotation rotation = new KeyRotation(RING, RETIRE_AFTER, stragglers);
  private long now = Long.MAX_VALUE - 1_000; // the time may overflow

  @Test
  void aProcessThatHasMissedTheChangeIsAnsweredWithTheOldKeyUntilItHasTheNewOne() {
    rotation.setWantedKeys(CHANGED);
    Keyring ring = rotation.advance(RING, List.of(), now).ring();
    now += Duration.ofMinutes(9).toNanos();
    usesOfOldKey++;

    ring = rotation.advance(ring, List.of(), now).ring();
    assertThat(ring.primary()).isEqualTo(OLD);

    now += Duration.ofHours(1).toNanos();
    KeyRotation.Stage stage = rotation.advance(ring, List.of(holding("b", OLD)), now);
    assertThat(stage.ring().primary()).isEqualTo(OLD);
    assertThat(stage.waitingFor()).containsExactly("b");
    assertThat(rotation.advance(ring, List.of(holding("b", OLD, NEW)), now).ring().primary())
        .isEqualTo(NEW);
  }

  @Test
  void soItIsByTheMembersThatItHasNotAsked() {
    rotation.setWantedKeys(CHANGED);
    Keyring ring = rotation.advance(RING, List.of(), now).ring();

    assertThat(rotation.advance(ring, List.of(holding("b", OLD)), now).ring().primary())
        .isEqualTo(OLD);
  }

  @Test
  void butNotAtTheCostOfAMemberThatHasOnlyTheNewKey() {
    rotation.setWantedKeys(CHANGED);
    Keyring ring = rotation.advance(RING, List.of(), now).ring();
    now += Duration.ofMinutes(1).toNanos();
    usesOfOldKey++;

    assertThat(rotation.advance(ring, List.of(holding("b", NEW)), now).ring()).isEqualTo(ring);
  }

  @Test
  void norAtTheCostOfAProcessThatStartsWithTheNewKey() {
    rotation.setWantedKeys(CHANGED);
    Keyring ring = rotation.advance(RING, List.of(), now).ring();
    List<Member> straggler = List.of(holding("b", OLD));
    ring = rotation.advance(ring, straggler, now).ring();
    now += Duration.ofMinutes(1).toNanos();
    ring = rotation.advance(ring, straggler, now).ring();
    assertThat(ring.primary()).isEqualTo(OLD);

    usesOfNewKey++;

    ring = rotation.advance(ring, straggler, now).ring();
    assertThat(ring.primary()).isEqualTo(NEW);
    now += Duration.ofSeconds(30).toNanos();
    assertThat(rotation.advance(ring, straggler, now).ring().primary()).isEqualTo(NEW);
  }

  @Test
  void theOtherMembersFollowWhenThatProcessHasJoined() {
    rotation.setWantedKeys(CHANGED);
    Keyring ring = rotation.advance(RING, List.of(), now).ring();
    ring = rotation.advance(ring, List.of(holding("b", OLD)), now).ring();

    List<Member> both = List.of(holding("b", OLD), holding("c", NEW));

    assertThat(rotation.advance(ring, both, now).ring().primary()).isEqualTo(NEW);
  }

  @Test
  void aChangeThatHasNotReachedAllMembersWaitsInSpiteOfSuchAProcess() {
    rotation.setWantedKeys(CHANGED);
    List<Member> behind = List.of(holding("b", OLD));
    Keyring ring = rotation.advance(RING, behind, now).ring();
    now += Duration.ofMinutes(1).toNanos();
    usesOfNewKey++;

    assertThat(rotation.advance(ring, behind, now).ring().primary()).isEqualTo(OLD);
  }

  @Test
  void packetsThatWereOnTheirWayDoNotTurnAChangeBack() {
    rotation.setWantedKeys(CHANGED);
    Keyring ring = rotation.advance(RING, List.of(holding("b", OLD, NEW)), now).ring();
    now += Duration.ofSeconds(1).toNanos();
    usesOfOldKey++;

    assertThat(rotation.advance(ring, List.of(holding("b", NEW, OLD)), now).ring()).isEqualTo(ring);
  }

  @Test
  void withoutAChangeNothingIsDone() {
    KeyRotation.Stage stage = rotation.advance(RING, List.of(holding("b", OLD)), now);
    assertThat(stage.done()).isTrue();
    assertThat(stage.ring()).isEqualTo(RING);
  }

  @Test
  void aNewKeyIsAcceptedAtOnceAndEncryptsWhenAllMembersHoldIt() {
    rotation.setWantedKeys(CHANGED);
    KeyRotation.Stage first =
        rotation.advance(RING, List.of(holding("b", OLD), holding("c", OLD, NEW)), now);
    assertThat(first.ring()).isEqualTo(Keyring.of(OLD, NEW));
    assertThat(first.done()).isFalse();
    assertThat(first.waitingFor()).containsExactly("b");
    assertThat(first.reason()).contains(NEW.idText());

    KeyRotation.Stage second =
        rotation.advance(
            first.ring(), List.of(holding("b", OLD, NEW), holding("c", NEW, OLD)), now);
    assertThat(second.ring()).isEqualTo(Keyring.of(NEW, OLD));
    assertThat(second.done()).isFalse();
  }

  @Test
  void anOldKeyIsRemovedWhenNoMemberHasEncryptedWithItForTheTime() {
    rotation.setWantedKeys(CHANGED);
    Keyring ring = Keyring.of(NEW, OLD);
    List<Member> users = List.of(holding("b", OLD, NEW));
    assertThat(rotation.advance(ring, users, now).waitingFor()).containsExactly("b");
    now += RETIRE_AFTER.toNanos();
    List<Member> changed = List.of(holding("b", NEW, OLD));
    assertThat(rotation.advance(ring, changed, now).ring()).isEqualTo(ring);
    now += RETIRE_AFTER.toNanos() - 1;
    assertThat(rotation.advance(ring, changed, now).ring()).isEqualTo(ring);
    assertThat(rotation.advance(ring, users, now).ring()).as("used once more").isEqualTo(ring);
    now += 1;
    assertThat(rotation.advance(ring, changed, now).ring()).isEqualTo(ring);
    now += RETIRE_AFTER.toNanos();
    KeyRotation.Stage last = rotation.advance(ring, changed, now);
    assertThat(last.ring()).isEqualTo(CHANGED);
    assertThat(last.done()).isTrue();
  }

  @Test
  void theRotationWaitsForMembersThatDoNotAnnounceTheirKeys() {
    rotation.setWantedKeys(CHANGED);
    Member silent = Members.member("b", Map.of());
    Member invalid = Members.member("c", Map.of(MemberKeys.STATE_KEY, "<script>"));
    assertThat(rotation.advance(RING, List.of(silent, invalid), now).waitingFor())
        .containsExactly("b", "c");
  }

  @Test
  void aCancelledChangeKeepsTheOldKey() {
    rotation.setWantedKeys(CHANGED);
    Keyring both = rotation.advance(RING, List.of(holding("b", OLD)), now).ring();
    rotation.setWantedKeys(RING);
    assertThat(rotation.advance(both, List.of(holding("b", OLD)), now).ring()).isEqualTo(both);
    now += RETIRE_AFTER.toNanos();
    assertThat(rotation.advance(both, List.of(holding("b", OLD)), now).ring()).isEqualTo(RING);
  }

  @Test
  void aFullRingWaitsForRoom() {
    Keyring full = RING.with(key()).with(key()).with(key());
    rotation.setWantedKeys(full);
    rotation.setWantedKeys(CHANGED);
    KeyRotation.Stage stage = rotation.advance(full, List.of(), now);
    assertThat(stage.ring()).isEqualTo(full);
    assertThat(stage.reason()).contains("is full");
    now += RETIRE_AFTER.toNanos();
    assertThat(rotation.advance(full, List.of(), now).ring().primary()).isEqualTo(NEW);
  }

  @Test
  void aNodeWithoutOtherMembersChangesItsKeyAtOnce() {
    rotation.setWantedKeys(CHANGED);
    assertThat(rotation.advance(RING, List.of(), now).ring()).isEqualTo(Keyring.of(NEW, OLD));
  }

  private static Key key() {
    return Key.random(RANDOM);
  }

  private static Member holding(String id, Key... keys) {
    List<Key> list = List.of(keys);
    return Members.member(id, Map.of(MemberKeys.STATE_KEY, MemberKeys.text(Keyring.of(list))));
  }
}
