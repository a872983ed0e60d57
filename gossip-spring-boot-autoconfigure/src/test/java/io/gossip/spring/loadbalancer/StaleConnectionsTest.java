package io.gossip.spring.loadbalancer;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.spring.loadbalancer.Fleet.Order;
import io.gossip.spring.loadbalancer.Fleet.Reply;
import io.gossip.spring.loadbalancer.Fleet.Server;
import io.gossip.spring.loadbalancer.calls.Call;
import io.gossip.spring.loadbalancer.calls.Callee;
import io.gossip.spring.loadbalancer.calls.ServiceCalls;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A caller whose pool has connections that their other end no longer knows, in virtual time. */
class StaleConnectionsTest {

  private static final int POOLED = 23;
  private static final Reply RESET = new Reply(Call.End.BROKEN, 1);

  @ParameterizedTest
  @ValueSource(ints = {POOLED, 6 * POOLED}) // in the pools of several clients
  void aNewProcessAtTheSameAddressIsNotBlamedForThem(int stale) {
    Fleet.play(
        2,
        fleet -> {
          for (int client = 0; client < 6; client++) {
            fillPools(fleet);
          }
          Server fresh = fleet.replace(fleet.first());
          failFirst(fresh, stale, RESET);
          fleet.steadily(20, 300);
          assertThat(fleet.failed).isEqualTo(stale);
          assertThat(fleet.whileAvoiding).isZero();
          assertThat(fresh.calls).isEqualTo(150);
        });
  }

  @Test
  void norIsAProcessThatReturnsAfterALongCut() {
    Fleet fleet = new Fleet(1, 2);
    fillPools(fleet);
    Server cutOff = fleet.first();
    fleet.remove(cutOff);
    fleet.steadily(20, 20);
    fleet.enter(cutOff);
    failFirst(cutOff, POOLED, RESET);

    fleet.steadily(20, 300);

    assertThat(fleet.whileAvoiding).isZero();
    assertThat(cutOff.calls).isEqualTo(150);
  }

  @Test
  void norAnotherServiceThatHasGotTheAddress() {
    Fleet fleet = new Fleet(1, 2);
    fillPools(fleet);
    Callee old = fleet.choices.callees("stock").get(0);
    Server next = fleet.add("near");
    ServiceCalls billing = fleet.table.of("billing");
    Callee fresh = new Callee(next.member.identity(), "billing", old.host(), old.port());
    billing.list(fleet.servers.stream().map(server -> server.member.identity()).toList());

    for (int call = 0; call < POOLED; call++) {
      billing.end(billing.begin(fresh, new Object()), Call.End.BROKEN, "reset");
      fleet.pass(Duration.ofMillis(50));
    }

    assertThat(billing.standings()).isEmpty();
  }

  @Test
  void afterAFirewallHasForgottenThemTheyCostOneShortQuarantine() {
    Fleet.play(
        2,
        fleet -> {
          fillPools(fleet);
          failFirst(fleet.first(), POOLED, RESET);
          fleet.steadily(20, 200);
          fleet.steadily(20, 100);
          assertThat(fleet.first().calls).isEqualTo(50);
        });
  }

  @Test
  void aNewProcessThatResetsEachConnectionIsAvoidedInTheEnd() {
    Fleet fleet = new Fleet(1, 2);
    fillPools(fleet); // with 83 answers of each
    fleet.replace(fleet.first()).always(RESET);

    fleet.steadily(20, 1200);

    assertThat(fleet.failed).as("of 600").isBetween(83, 100);
  }

  @Test
  void oneThatAnswersErrorsIsAvoidedAsSoonAsAnyOther() {
    Fleet fleet = new Fleet(1, 2);
    fillPools(fleet);
    fleet.replace(fleet.first()).always(Reply.ERROR);

    fleet.steadily(20, 600);

    assertThat(fleet.failed).isLessThanOrEqualTo(12);
  }

  @Test
  void callsFromBeforeAReturnDoNotCountWhenTheyTimeOut() {
    Fleet fleet = new Fleet(1, 2);
    fleet.timeOut = Duration.ofSeconds(10);
    fleet.warmUp();
    Server cutOff = fleet.first();
    cutOff.always(Reply.NONE);
    for (int call = 0; call < 40; call++) {
      fleet.call(() -> {});
      fleet.pass(Duration.ofMillis(20));
    }
    fleet.remove(cutOff);
    fleet.call(() -> {});
    cutOff.always(Reply.QUICK);
    fleet.enter(cutOff);

    fleet.steadily(1, 30);

    assertThat(fleet.whileAvoiding).isZero();
  }

  private static void fillPools(Fleet fleet) {
    fleet.orders = number -> new Order(Reply.after(90), null);
    fleet.steadily(1000, 2 * POOLED);
    fleet.orders = number -> Order.PLAIN;
    fleet.warmUp();
  }

  private static void failFirst(Server server, int count, Reply reply) {
    int[] left = {count};
    server.replies = order -> left[0]-- > 0 ? reply : order.reply();
  }
}
