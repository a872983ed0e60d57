package io.gossip.spring.loadbalancer.portcheck;

import io.gossip.membership.Member;
import io.gossip.membership.MemberStatus;
import io.gossip.membership.Membership;
import io.gossip.spring.loadbalancer.calls.Callee;
import io.gossip.spring.service.Members;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** A dead member whose port seems silent, in virtual time. */
public final class VanishedHost {

  private static final Member SELF = Members.member("self", Map.of());
  private static final Member DEAD = Members.serving("a", "stock", 81).with(MemberStatus.DEAD);
  private static final Duration SILENCE = Duration.ofSeconds(20);

  private long now;

  public final LostCalls lost =
      new LostCalls(
          SILENCE,
          () -> new Membership(2, 0, SELF, List.of(SELF), List.of(DEAD)),
          service -> List.of(),
          suspect -> {},
          all ->
              all.stream().collect(Collectors.toMap(each -> each, each -> PortProbe.Result.SILENT)),
          () -> now);

  public VanishedHost() {
    lost.stop(); // it checks only when time passes here
  }

  /** Returns its instance, which has this port of loopback. */
  public static Callee at(int port) {
    return new Callee(DEAD.identity(), "stock", "127.0.0.1", port);
  }

  /** Lets the time pass after which waiting calls are ended. */
  public void staySilent() {
    lost.check();
    now += SILENCE.toNanos();
    lost.check();
  }
}
