package io.gossip.spring.loadbalancer.clients;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.spring.discovery.WebAddress;
import io.gossip.spring.loadbalancer.calls.Call;
import io.gossip.spring.loadbalancer.calls.CallTable;
import io.gossip.spring.loadbalancer.calls.Callee;
import io.gossip.spring.loadbalancer.calls.Rules;
import io.gossip.spring.loadbalancer.calls.ServiceCalls;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RetryPolicyTest {

  private final ServiceCalls stock = new CallTable(Rules.DEFAULT, () -> 0).of("stock");
  private final RetryPolicy policy = new RetryPolicy();
  private AttemptRules rules = new AttemptRules(true, true, null);

  RetryPolicyTest() {
    stock.list(IntStream.range(0, 9).mapToObj(port -> callee(port).identity()).toList());
  }

  @ParameterizedTest(name = "{0}, {1}, {2}, {3}: {4} retries")
  @CsvSource({
    "GET, BROKEN, DROPPED, PERHAPS, 1",
    "HEAD, BROKEN, DROPPED, PERHAPS, 1",
    "OPTIONS, BROKEN, DROPPED, PERHAPS, 1",
    "GET, BROKEN, DROPPED, FOR_GOOD, 0",
    "GET, BROKEN, UNKNOWN, PERHAPS, 0",
    "PUT, BROKEN, DROPPED, PERHAPS, 0",
    "POST, BROKEN, DROPPED, NEVER, 0",
    "GET, REFUSED, UNKNOWN, PERHAPS, 4",
    "GET, REFUSED, PERHAPS_DROPPED, PERHAPS, 1",
    "DELETE, REFUSED, UNKNOWN, PERHAPS, 4",
    "DELETE, REFUSED, PERHAPS_REDIRECTED, PERHAPS, 0",
    "PUT, REFUSED, PERHAPS_REDIRECTED, NEVER, 4",
    "POST, REFUSED, UNKNOWN, PERHAPS, 0",
    "POST, REFUSED, UNKNOWN, NEVER, 4"
  })
  void aCallThatFailsAlikeAtEachInstanceIsRetriedThisOften(
      String method, Call.End end, Call.Fate fate, Sent sent, int retries) {
    int port = 0;
    while (policy.grants(failed(callee(port), end, fate), method, sent)) {
      port++;
    }

    assertThat(port).isEqualTo(retries);
  }

  @Test
  void aPutOnTheConnectionOfAFormerProcessGoesToTheSameInstanceAgain() {
    for (int i = 0; i < 100; i++) {
      stock.end(stock.begin(callee(0), new Object()), Call.End.ANSWERED, "");
    }
    Callee successor = new Callee(callee(8).identity(), "stock", "host", callee(0).port());

    int retries = 0;
    while (policy.grants(
        failed(successor, Call.End.BROKEN, Call.Fate.DROPPED), "PUT", Sent.PERHAPS)) {
      assertThat(policy.next().again()).isEqualTo(successor.identity());
      retries++;
    }

    assertThat(retries).isEqualTo(5);
  }

  @Test
  void aGetIsNotRetriedWithoutAnotherInstanceOrIfThatIsSwitchedOff() {
    rules = new AttemptRules(true, false, null);
    assertThat(
            policy.grants(
                failed(callee(0), Call.End.BROKEN, Call.Fate.DROPPED), "GET", Sent.PERHAPS))
        .isFalse();

    rules = new AttemptRules(true, true, null);
    stock.list(List.of(callee(0).identity()));
    assertThat(
            policy.grants(
                failed(callee(0), Call.End.BROKEN, Call.Fate.DROPPED), "GET", Sent.PERHAPS))
        .isFalse();
  }

  private Attempt failed(Callee instance, Call.End end, Call.Fate fate) {
    Call call = stock.begin(instance, new Object());
    call.setFate(fate);
    stock.end(call, end, "");
    return new Attempt(stock, call, null, rules, failure -> {});
  }

  private static Callee callee(int number) {
    return new Callee(new WebAddress("host", 80 + number).identity(), "stock", "host", 80 + number);
  }
}
