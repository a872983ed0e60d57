package io.gossip.crypto;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class PeerSessionsTest {

  private final PeerSessions senders = new PeerSessions(Party.SMALL);
  private final List<PeerSession> all = new ArrayList<>();

  @Test
  void forgottenSenderHasNoKeyAnyMore() {
    PeerSession forgotten = sender(1);
    senders.addKnown(forgotten);
    PeerSession greeted = sender(2);
    senders.addGreeted(greeted);

    senders.forget(id -> true);

    assertThat(forgotten.subkey.getEncoded()).containsOnly(0);
    assertThat(greeted.subkey.getEncoded()).containsOnly(0);
    assertThat(senders.find(forgotten.session)).isNull();
    assertThat(senders.find(greeted.session)).isNull();
  }

  @Test
  void keyOfAnEvictedSenderIsWiped() {
    for (int i = 1; i <= Party.SMALL.senders() + 1; i++) {
      senders.addKnown(sender(i));
    }

    assertThat(all.get(0).subkey.getEncoded()).containsOnly(0);
    assertThat(all.get(1).subkey.getEncoded()).contains(1);
  }

  private PeerSession sender(int number) {
    byte[] secret = new byte[Subkey.BYTES];
    secret[0] = 1;
    PeerSession sender = new PeerSession(new Session(number, 0), 1, new Subkey(secret));
    all.add(sender);
    return sender;
  }
}
