package io.gossip.swim;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class SeedTest {

  @ParameterizedTest
  @CsvSource({
    "host, host:7946",
    "host:1, host:1",
    "'  host:1 ', host:1",
    "10.0.0.1:80, 10.0.0.1:80",
    "[::1], [::1]:7946",
    "[fe80::1%eth0]:65535, [fe80::1%eth0]:65535",
    "fd00::7, [fd00::7]:7946",
    "fd00::1:7947, [fd00::1:7947]:7946",
    "fd00:0:0:0:0:0:0:7, [fd00:0:0:0:0:0:0:7]:7946",
    "fd00:0:0:0:0:0:0:7:1, [fd00:0:0:0:0:0:0:7]:1",
    "[fe80::1%25eth0]:1, [fe80::1%eth0]:1",
    "::ffff:10.0.0.1, [::ffff:10.0.0.1]:7946",
    "http://10.50.0.2:7946, 10.50.0.2:7946",
    "tcp://a:1/, a:1",
    "tcp://[fd00::7]:1, [fd00::7]:1",
    "\uFEFFhost:1, host:1",
    "host\uFF1A\uFF17\uFF19\uFF14\uFF17, host:7947",
    "b\u00FCcher.example, xn--bcher-kva.example:7946",
    "'\"host:1\"', host:1",
    "my_service-1.shop.internal., my_service-1.shop.internal.:7946",
    "_gossip._tcp.shop.internal, _gossip._tcp.shop.internal:7946",
  })
  void seedIsReadAndItsTextReadAgain(String text, String seed) {
    assertThat(Seed.parse(text, 7946)).hasToString(seed);
    assertThat(Seed.parse(seed, 1)).isEqualTo(Seed.parse(text, 7946));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        " ",
        ":1",
        "[]",
        "host:",
        "host:0",
        "host:65536",
        "host:a",
        "[::1]1",
        "[::1",
        "a]:b:c",
        "a b",
        "[ a]",
        "[\u0000a]",
        "a\u001b[1m",
        "10.0.0.1/24",
        "10.0.0.256",
        "10.0.0",
        "010.0.0.1",
        "7946",
        "http://host/path",
        "user@host",
        "host:+1",
        "fd00::g",
        "fd00::1%",
        "1:2:3",
        "a:1:2",
        "${SEEDS}",
        "a..b",
        "*"
      })
  void textThatNamesNoHostAndPortIsRefused(String text) {
    assertThatIllegalArgumentException().isThrownBy(() -> Seed.parse(text, 7946));
  }

  @Test
  void listMayHaveCommasSemicolonsAndBlanksBetweenItsSeeds() {
    assertThat(Seed.parseAll("a:1;b:2, c ,\n[::1]:3 ", 7946))
        .containsExactly(
            new Seed("a", 1), new Seed("b", 2), new Seed("c", 7946), new Seed("::1", 3));
    assertThat(Seed.parseAll(" ", 7946)).isEmpty();
    assertThat(Seed.parseAll("", 7946)).isEmpty();
  }

  @Test
  void errorNamesTheValueAndWhatItMustBe() {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> Seed.parseAll("a:1,10.0.0.1/24", 7946))
        .withMessage("seed must be host[:port], but was 'a:1,10.0.0.1/24'");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"[\"a\",\"b:1\"]", "[ \"a\", \"b:1\" ]", "[a b:1]", "[a, b:1]", "“a”,‘b:1’"})
  void aListAsToolsAndEditorsWriteItIsReadAlsoAfterItWasSplitAtCommas(String text) {
    assertThat(Stream.of(text.split(",", -1)).flatMap(part -> SeedText.all(part, 7).stream()))
        .containsExactly(new Seed("a", 7), new Seed("b", 1));
  }

  @Test
  void theBracketsOfAnAddressAreNotThoseOfAList() {
    assertThat(SeedText.all("[\"[::1]:2\"] [::1] [::1]:3 []", 7))
        .containsExactly(new Seed("::1", 2), new Seed("::1", 7), new Seed("::1", 3));
  }
}
