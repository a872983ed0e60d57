package io.gossip.spring.settings.store;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class JsonTextTest {

  @ParameterizedTest
  @ValueSource(strings = {"{\"a\": 1,\n// \"b\": 2\n}", "{\"a\": 1 // one, not two\n}"})
  void theLastFieldKeepsItsCommaOrItsLackOfOne(String text) throws DamagedFileException {
    assertThat(new JsonText(text, 1, 0)).hasToString(text);
  }
}
