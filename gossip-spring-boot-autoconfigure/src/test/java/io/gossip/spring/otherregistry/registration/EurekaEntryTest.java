package io.gossip.spring.otherregistry.registration;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class EurekaEntryTest {

  @ParameterizedTest
  @CsvSource({
    "OUT_OF_SERVICE, OUT_OF_SERVICE, OUT_OF_SERVICE",
    "OUT_OF_SERVICE, UNKNOWN, OUT_OF_SERVICE",
    "DOWN, DOWN, DOWN",
    "DOWN, OUT_OF_SERVICE, OUT_OF_SERVICE",
    "STARTING, OUT_OF_SERVICE, OUT_OF_SERVICE",
    "STARTING, DOWN, DOWN",
    "DOWN, UNKNOWN,",
    "DOWN, UP,",
    "UNKNOWN, UNKNOWN,",
    "UP, OUT_OF_SERVICE,"
  })
  void anOperatorsStatusHoldsWhileTheClientReportsThatItIsDownOrStarts(
      String status, String override, @Nullable String expected) {
    assertThat(new EurekaEntry(status, override, 0, Map.of()).heldBackAs()).isEqualTo(expected);
  }
}
