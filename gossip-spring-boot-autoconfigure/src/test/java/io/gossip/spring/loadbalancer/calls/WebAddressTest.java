package io.gossip.spring.loadbalancer.calls;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.spring.discovery.WebAddress;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class WebAddressTest {

  @ParameterizedTest
  @CsvSource({
    "Stock-1.internal:80, stock-1.internal:80",
    "10.0.0.1:80, 10.0.0.1:80",
    "[FD00:0:0::1]:80, [fd00::1]:80",
    "fd00::1:80, [fd00::1]:80",
  })
  void anAddressEqualsItsOtherNotations(String text, String plain) {
    assertThat(WebAddress.parse(text)).hasToString(plain).isEqualTo(WebAddress.parse(plain));
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "stock", ":80", "stock:http"})
  void otherTextIsNotAnAddress(String text) {
    assertThat(WebAddress.parse(text)).isNull();
  }

  @Test
  void anAddressCanBeRestoredFromItsIdentity() {
    WebAddress address = new WebAddress("[fd00::1]", 8080);
    assertThat(WebAddress.of(address.identity())).isEqualTo(address);
  }
}
