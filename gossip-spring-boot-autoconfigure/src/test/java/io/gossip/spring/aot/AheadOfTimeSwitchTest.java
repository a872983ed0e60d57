package io.gossip.spring.aot;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.mock.env.MockEnvironment;

@ExtendWith(OutputCaptureExtension.class)
class AheadOfTimeSwitchTest {

  @Test
  void aNodeThatExistsInSpiteOfItsSwitchSaysSo(CapturedOutput output) {
    MockEnvironment environment = new MockEnvironment();
    AheadOfTime.warnIfSwitchedOffTooLate(environment);
    assertThat(output).doesNotContain("gossip.enabled");

    AheadOfTime.warnIfSwitchedOffTooLate(environment.withProperty("gossip.enabled", "false"));
    assertThat(output).contains("gossip.enabled=false has no effect");
  }
}
