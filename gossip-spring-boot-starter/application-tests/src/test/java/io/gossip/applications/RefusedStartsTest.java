package io.gossip.applications;

import static io.gossip.applications.Pom.STARTER;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Starts that must fail: with a sentence that names the cause, and without a stack trace. */
@Tag("slow")
@Execution(ExecutionMode.CONCURRENT)
class RefusedStartsTest {

  private static final Pom ALONE = Pom.of(STARTER);
  private static final String OLD_NETTY = "4.1.128.Final";

  @ParameterizedTest
  @CsvSource({"3.5.16, 2025.0.3", "4.0.0, 2025.1.0", "4.0.6, 2025.1.1"})
  void oldSpringBootIsNamed(String boot, String cloud) {
    assertThat(refusal(ALONE.withSpring(boot, cloud))).contains("Spring Boot 4.0.7 or newer", boot);
  }

  @Test
  void oldSpringBootIsNamedBeforeANewSpringCloudBreaks() {
    assertThat(refusal(ALONE.withSpring("3.5.16", Build.SPRING_CLOUD)))
        .contains("Spring Boot 4.0.7 or newer", "3.5.16");
  }

  @Test
  void springCloudForAnotherSpringBootIsNamed() {
    assertThat(refusal(ALONE.withSpring(Build.SPRING_BOOT, "2025.1.5")))
        .contains(Build.SPRING_BOOT, "Spring Cloud", "gossip starter");
  }

  @ParameterizedTest
  @ValueSource(strings = {"4.0.7", "4.1.0"})
  void olderSpringBootWithoutItsSpringCloudIsNamed(String boot) {
    assertThat(
            refusal(
                ALONE.with(Pom.boot("webmvc"), Pom.boot("restclient")).withSpringBootAlone(boot)))
        .contains(boot, "Spring Cloud", "gossip starter");
  }

  @Test
  void oldNettyIsNamed() {
    assertThat(refusal(ALONE.withProperty("netty.version", OLD_NETTY)))
        .contains("Netty 4.2 or newer", OLD_NETTY);
  }

  @Test
  void oneOldPartOfNettyIsNamed() {
    assertThat(refusal(ALONE.with("io.netty:netty-common:" + OLD_NETTY)))
        .contains("Netty 4.2 or newer", "netty-common " + OLD_NETTY);
  }

  @Test
  void oldSpringBootIsNamedAlsoIfTheNodeIsSwitchedOff() {
    assertThat(refusal(ALONE.withSpring("4.0.0", "2025.1.0"), "--gossip.enabled=false"))
        .contains("Spring Boot 4.0.7 or newer", "4.0.0");
  }

  @Test
  void seedOnAnotherMachineWithoutAKeyIsNamed() {
    assertThat(refusal(ALONE, "--gossip.seeds=shop-0.internal"))
        .contains("has no key", "shop-0.internal");
  }

  @Test
  void trainingRunNeedsNoKey() {
    try (ApplicationProcess process =
        Application.compile("empty.Empty", ALONE)
            .withJvmOptions("-Dspring.context.exit=onRefresh")
            .start(
                "trained",
                "--gossip.seeds=shop-0.internal",
                "--gossip.encryption.keys=${GOSSIP_KEY}",
                "--gossip.security.require=true")) {
      assertThat(process.awaitExit()).as(process.output()).isZero();
    }
  }

  @Test
  void invalidValueIsNamed() {
    assertThat(refusal(ALONE, "--gossip.instance.service-id=price_list"))
        .contains("\"price_list\" from \"gossip.instance.service-id\" is not a valid service id");
  }

  @Test
  void portInUseIsNamed() throws IOException {
    try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      assertThat(refusal(ALONE, "--gossip.bind.port=" + taken.getLocalPort()))
          .contains(Integer.toString(taken.getLocalPort()), "gossip.bind.port");
    }
  }

  /** Returns the description in Spring Boot's report of the failed start. */
  private static String refusal(Pom pom, String... arguments) {
    try (ApplicationProcess process =
        Application.compile("empty.Empty", pom).start("refused", arguments)) {
      assertThat(process.awaitExit()).as(process.output()).isEqualTo(1);
      String output = process.output();
      assertThat(output)
          .contains("APPLICATION FAILED TO START")
          .doesNotContain("\tat ", "NoClassDefFoundError");
      return output.substring(output.indexOf("Description:"), output.indexOf("Action:"));
    }
  }
}
