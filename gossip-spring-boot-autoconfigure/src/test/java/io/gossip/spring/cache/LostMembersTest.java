package io.gossip.spring.cache;

import static io.gossip.spring.cache.CachePair.cache;
import static io.gossip.spring.cache.CachePair.keys;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.membership.Accusation;
import io.gossip.membership.Evidence;
import io.gossip.membership.Member;
import io.gossip.membership.MemberStatus;
import io.gossip.membership.Membership;
import io.gossip.membership.MembershipEvent;
import io.gossip.membership.NodeId;
import io.gossip.wire.Protocol;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.cache.Cache;

/** The clears for members whose evictions may not arrive, in virtual time. */
@ExtendWith(OutputCaptureExtension.class)
class LostMembersTest {

  private final CachePair pair = CachePair.started("prices");
  private final Cache there = cache(pair.there, "prices");

  @Test
  void memberThatReturnsAsTheSameProcessCausesNoSecondClear(CapturedOutput output) {
    Member other = member("other");
    Membership view = new Membership(1, 0, other, List.of(other), List.of());
    there.put("before", 1);
    pair.lostMembers.onEvent(
        new MembershipEvent.Failed(other, List.of(), Duration.ZERO, Duration.ZERO, List.of()),
        view);
    there.put("after", 1);

    pair.lostMembers.onEvent(new MembershipEvent.Joined(other, other), view);
    pair.lostMembers.onEvent(new MembershipEvent.Connected(other), view);

    assertThat(keys(there)).containsExactly("after");
    assertThat(output)
        .contains(
            "other has failed, and its last evictions may be lost. Cleared the caches [prices]");
  }

  @Test
  void memberThatIsStillMissingAtTheEndOfACutClearsAgain() {
    Member back = member("back");
    Membership view = new Membership(1, 0, back, List.of(back), List.of());
    for (Member each : List.of(back, member("killed"))) {
      pair.lostMembers.onEvent(
          new MembershipEvent.Failed(each, List.of(), Duration.ZERO, Duration.ZERO, List.of()),
          view);
    }
    there.put("stored during the cut", 1);

    pair.lostMembers.onEvent(new MembershipEvent.Joined(back, back), view);
    pair.passSeconds(2);

    assertThat(keys(there)).isEmpty();
  }

  @Test
  void aSilentMemberClearsNowAndThenAndOnceWhenItIsGivenUp() {
    Member other = member("other");
    Membership view = new Membership(1, 0, other, List.of(), List.of(other));
    pair.lostMembers.onEvent(failed(other, Evidence.SILENT), view);

    for (int seconds : List.of(15, 30, 60, 120, 240, 300, 300)) {
      there.put("written behind the cut", 1);
      pair.passSeconds(seconds - 1);
      assertThat(keys(there)).isNotEmpty();
      pair.passSecond();
      assertThat(keys(there)).isEmpty();
    }
    there.put("written last", 1);
    pair.lostMembers.onEvent(new MembershipEvent.Forgotten(other), view);
    assertThat(keys(there)).isEmpty();

    there.put("stays", 1);
    pair.passSeconds(600);
    assertThat(keys(there)).containsExactly("stays");
  }

  @Test
  void aMemberWhoseEndIsProvedClearsOnce() {
    Member other = member("other");
    Membership view = new Membership(1, 0, other, List.of(), List.of(other));
    pair.lostMembers.onEvent(failed(other, Evidence.REFUSED), view);

    there.put("stays", 1);
    pair.passSeconds(600);
    pair.lostMembers.onEvent(new MembershipEvent.Forgotten(other), view);

    assertThat(keys(there)).containsExactly("stays");
  }

  @Test
  void aNodeThatHasNotJoinedClearsNowAndThenUntilThatEnds() {
    pair.isCutOff = true;
    pair.lostMembers.started();
    there.put("changed by others", 1);
    pair.passSeconds(15);
    assertThat(keys(there)).isEmpty();

    pair.isCutOff = false;
    there.put("stays", 1);
    pair.passSeconds(600);

    assertThat(keys(there)).containsExactly("stays");
  }

  @Test
  void aRowOfEventsDoesNotPutOffTheClear() {
    Member self = member("self");
    Membership view = new Membership(1, 0, self, List.of(self), List.of());
    pair.isCutOff = true;
    there.put("changed by others", 1);

    for (int i = 0; i < 3; i++) {
      pair.lostMembers.onEvent(new MembershipEvent.Isolated(self), view);
      pair.passSeconds(5);
    }

    assertThat(keys(there)).isEmpty();
  }

  private static MembershipEvent failed(Member member, Evidence evidence) {
    return new MembershipEvent.Failed(
        member, List.of(new Accusation("self", evidence)), Duration.ZERO, Duration.ZERO, List.of());
  }

  private static Member member(String id) {
    return new Member(
        new NodeId(id),
        1,
        0,
        MemberStatus.ALIVE,
        new InetSocketAddress(7946),
        "",
        Protocol.RANGE,
        1,
        Map.of(CacheClears.STATE_KEY, "*"));
  }
}
