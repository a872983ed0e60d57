package io.gossip.crypto;

import static io.gossip.crypto.Party.SMALL;
import static io.gossip.crypto.Party.copy;
import static io.gossip.crypto.Party.textOrOutcome;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.crypto.OpenResult.Outcome;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** Genuine packets that are repeated, sent to another member, late or out of order. */
class FreshnessTest {

  private static final long SECOND = 1_000_000_000L;

  private final Party ann = Party.on(1);
  private final Party bob = Party.on(2);

  @Test
  @DisplayName("a packet is delivered once")
  void packetIsDeliveredOnce() {
    ann.tell("hi", bob, 0);
    byte[] packet = ann.seal("once", bob, 0);

    assertThat(textOrOutcome(bob.open(packet, ann, 0))).isEqualTo("once");
    assertThat(textOrOutcome(bob.open(packet, ann, 0))).isEqualTo("REPLAY");
    assertThat(textOrOutcome(bob.open(packet, Party.on(9), 0))).isEqualTo("REPLAY");
  }

  @Test
  void packetForOneMemberIsNotDeliveredToAnother() {
    Party eve = Party.on(3);
    ann.tell("hi", bob, 0);
    ann.tell("hi", eve, 0);
    byte[] packet = ann.seal("for bob", bob, 0);

    long later = PacketCipher.HELLO_INTERVAL_NANOS;
    assertThat(textOrOutcome(eve.open(packet, ann, later))).isEqualTo("ANSWER");
    assertThat(textOrOutcome(eve.open(packet, ann, later))).isEqualTo("REPLAY");
    assertThat(textOrOutcome(bob.open(packet, ann, later))).isEqualTo("for bob");
  }

  @Test
  void packetsOfOneSessionGetOneAnswerInTwentyMilliseconds() {
    byte[] first = ann.seal("one", bob, 0);
    byte[] second = ann.seal("two", bob, 0);
    byte[] third = ann.seal("three", bob, 0);

    assertThat(textOrOutcome(bob.open(first, ann, 0))).isEqualTo("ANSWER");
    assertThat(textOrOutcome(bob.open(second, ann, PacketCipher.HELLO_INTERVAL_NANOS - 1)))
        .isEqualTo("NOTHING");
    assertThat(textOrOutcome(bob.open(third, ann, PacketCipher.HELLO_INTERVAL_NANOS)))
        .isEqualTo("ANSWER");
  }

  @Test
  void packetForThePreviousProcessIsNotDelivered() {
    ann.tell("hi", bob, 0);
    byte[] packet = ann.seal("long ago", bob, 0);
    bob.open(packet, ann, 0);
    Party restarted = Party.on(2, new SplittableRandom(99), PacketLimits.DEFAULT);

    assertThat(textOrOutcome(restarted.open(packet, ann, 0))).isEqualTo("ANSWER");
    assertThat(textOrOutcome(restarted.open(packet, ann, 0))).isEqualTo("REPLAY");
    assertThat(restarted.cipher.stats().delivered()).isZero();
    assertThat(restarted.cipher.stats().addresses()).isZero();
  }

  @Test
  void firstPacketIsAnsweredOnce() {
    byte[] first = ann.seal("hi", bob, 0);

    assertThat(textOrOutcome(bob.open(first, ann, 0))).isEqualTo("ANSWER");
    assertThat(textOrOutcome(bob.open(first, ann, 0))).isEqualTo("REPLAY");
    assertThat(bob.cipher.stats().hellosSent()).isEqualTo(1);
  }

  @Test
  void firstPacketIsNotAnsweredAgainOnceItsSenderIsKnown() {
    byte[] first = ann.seal("hi", bob, 0);
    ann.finish(first, bob, 0);

    assertThat(textOrOutcome(bob.open(first, ann, 0))).isEqualTo("REPLAY");
  }

  @Test
  void forgottenFirstPacketIsAnsweredAgainAndNeverDelivered() {
    Party small = Party.on(2, new SplittableRandom(2), SMALL);
    byte[] first = ann.seal("hi", small, 0);
    small.open(first, ann, 0);
    for (int port = 10; port < 10 + SMALL.greeted(); port++) {
      Party asking = Party.on(port);
      small.open(asking.seal("hi", small, 0), asking, 0);
    }

    assertThat(textOrOutcome(small.open(first, ann, 0))).isEqualTo("ANSWER");
    assertThat(small.cipher.stats().delivered()).isZero();
    assertThat(small.cipher.stats().greetedEvicted()).isEqualTo(2);
  }

  @Test
  void packetsMayComeInAnotherOrderWithinTheWindow() {
    ann.tell("hi", bob, 0);
    List<byte[]> packets = new ArrayList<>();
    for (int i = 0; i < ReplayWindow.SIZE; i++) {
      packets.add(ann.seal("m" + i, bob, 0));
    }
    for (int i = ReplayWindow.SIZE - 1; i >= 0; i--) {
      assertThat(textOrOutcome(bob.open(packets.get(i), ann, 0))).isEqualTo("m" + i);
    }
  }

  @Test
  void packetOlderThanTheWindowIsDropped() {
    ann.tell("hi", bob, 0);
    byte[] old = ann.seal("old", bob, 0);
    byte[] last = new byte[0];
    for (int i = 0; i < ReplayWindow.SIZE; i++) {
      last = ann.seal("new", bob, 0);
    }

    assertThat(textOrOutcome(bob.open(last, ann, 0))).isEqualTo("new");
    assertThat(textOrOutcome(bob.open(old, ann, 0))).isEqualTo("REPLAY");
  }

  @Test
  void forgedCounterDoesNotMoveTheWindow() {
    ann.tell("hi", bob, 0);
    byte[] packet = ann.seal("real", bob, 0);
    byte[] forged = packet.clone();
    forged[SealedLayout.COUNTER_AT] = 0x7f;

    assertThat(textOrOutcome(bob.open(forged, ann, 0))).isEqualTo("TAG");
    assertThat(textOrOutcome(bob.open(packet, ann, 0))).isEqualTo("real");
  }

  @Test
  void helloIsAcceptedOnceAndOnlyByTheMemberThatAsked() {
    Party eve = Party.on(3);
    byte[] hello = copy(bob.open(ann.seal("hi", bob, 0), ann, 0).bytes());

    assertThat(textOrOutcome(eve.open(hello, bob, 0))).isEqualTo("STALE");
    assertThat(textOrOutcome(ann.open(hello, bob, 0))).isEqualTo("RESEND");
    assertThat(textOrOutcome(ann.open(hello, bob, 0))).isEqualTo("REPLAY");
    assertThat(textOrOutcome(ann.open(hello, eve, 0))).isEqualTo("REPLAY");
  }

  @Test
  void helloForThePreviousProcessIsStale() {
    byte[] hello = copy(bob.open(ann.seal("hi", bob, 0), ann, 0).bytes());
    Party restarted = Party.on(1, new SplittableRandom(99), PacketLimits.DEFAULT);
    restarted.seal("hi", bob, 0);

    assertThat(textOrOutcome(restarted.open(hello, bob, 0))).isEqualTo("STALE");
  }

  @Test
  void ownPacketsSentBackAreDropped() {
    ann.tell("hi", bob, 0);
    byte[] bound = ann.seal("hi", bob, 0);
    byte[] first = ann.seal("hi", Party.on(3), 0);
    byte[] hello = copy(ann.open(Party.on(4).seal("hi", ann, 0), bob, 0).bytes());

    for (byte[] own : List.of(bound, first, hello)) {
      assertThat(textOrOutcome(ann.open(own, bob, 0))).isEqualTo("OWN");
    }
    ann.cipher.keyring(Keyring.of(Party.OTHER_KEY, Party.KEY), 0);
    assertThat(textOrOutcome(ann.open(bound, bob, 0))).isEqualTo("OWN");
  }

  @Test
  void replayedFirstPacketAssignsNoSessionToItsAddress() {
    byte[] first = ann.seal("hi", bob, 0);

    bob.open(first, Party.on(66), 0);

    assertThat(bob.cipher.stats().addresses()).isZero();
  }

  @Test
  void wrongSessionOfAnAddressIsCorrectedAndNothingIsLost() {
    Party eve = Party.on(3);
    ann.tell("hi", bob, 0);
    bob.tell("hi", ann, 0);
    byte[] taken = ann.seal("taken on its way", bob, 0);
    bob.open(taken, eve, 0);

    assertThat(bob.tell("to eve", eve, 6 * SECOND)).isEqualTo("to eve");
  }

  @Test
  void sessionIsChangedAMinuteAfterAWindowWasLost() {
    Party small = Party.on(2, new SplittableRandom(2), SMALL);
    ann.tell("hi", small, 0);
    byte[] recorded = ann.seal("recorded", small, 0);
    small.open(recorded, ann, 0);
    for (int port = 10; port < 10 + SMALL.senders(); port++) {
      Party.on(port).tell("hi", small, 0);
    }
    assertThat(small.cipher.stats().sendersEvicted()).isEqualTo(1);

    small.seal("x", ann, 59 * SECOND);
    assertThat(small.cipher.stats().ownSessions()).isEqualTo(1);
    small.seal("x", ann, 60 * SECOND);
    assertThat(small.cipher.stats().ownSessions()).isEqualTo(2);
    assertThat(small.open(recorded, ann, 70 * SECOND).outcome()).isEqualTo(Outcome.ANSWER);
    assertThat(small.open(recorded, ann, 70 * SECOND).rejection()).isEqualTo(Rejection.REPLAY);
  }
}
