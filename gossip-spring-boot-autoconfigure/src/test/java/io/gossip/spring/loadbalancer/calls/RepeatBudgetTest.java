package io.gossip.spring.loadbalancer.calls;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class RepeatBudgetTest {

  private final RepeatBudget budget = new RepeatBudget(0);

  @Test
  void ifEachCallIsRefusedAFifthIsRepeated() {
    for (int i = 0; i < 10_000; i++) {
      budget.callBegan();
      if (budget.spend(0)) {
        budget.callBegan();
      }
    }
    assertThat(budget.spent).isBetween(2_090L, 2_100L);
  }

  @Test
  void aCallerWithFewCallsCanRepeatThemAll() {
    for (long i = 0; i < 10_000; i++) {
      budget.callBegan();
      assertThat(budget.spend(i * 100_000_000)).isTrue();
      budget.callBegan();
    }
  }
}
