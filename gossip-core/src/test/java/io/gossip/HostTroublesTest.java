package io.gossip;

import static io.gossip.HostApplication.PATIENCE;
import static io.gossip.LoopbackNodes.address;
import static io.gossip.LoopbackNodes.names;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.gossip.netty.TransportType;
import io.gossip.swim.SwimReport;
import io.netty.channel.epoll.Epoll;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Nodes in real processes that lack memory, file descriptors, modules or the English language. */
@Tag("slow")
class HostTroublesTest {

  private static final String LOOPBACK = InetAddress.getLoopbackAddress().getHostAddress();
  private static final String SERVICE = "_gossip._tcp.shop.invalid";

  private final LoopbackNodes nodes = new LoopbackNodes();

  @SuppressWarnings("NullAway.Init")
  @TempDir
  private Path folder;

  @AfterEach
  void stop() {
    nodes.close();
  }

  @ParameterizedTest
  @EnumSource(names = {"NIO", "EPOLL"})
  void nodesWorkAgainAfterTheHeapWasFull(TransportType transport) throws IOException {
    GossipNode seed = nodes.start("seed");
    // Several nodes, because it is chance where the error hits one.
    List<String> ids = List.of("n1", "n2", "n3", "n4");
    try (HostApplication host =
        new HostApplication(folder, transport, ":", "-Xmx32m", "-XX:MaxDirectMemorySize=256m")) {
      ids.forEach(id -> host.run("start " + id + " 0 " + seedText(address(seed).getPort())));
      await().atMost(PATIENCE).until(() -> names(seed).containsAll(ids));
      ids.forEach(id -> host.awaitOutput(id + " hears Connected " + id));

      host.run("fill-heap");
      host.run("fill-heap");
      GossipNode late = nodes.start("late");

      ids.forEach(id -> host.awaitOutput(id + " hears Joined late"));
      await().atMost(PATIENCE).untilAsserted(() -> assertThat(names(late)).containsAll(ids));
      late.stop(); // only nodes whose timers run find that out
      ids.forEach(id -> host.awaitOutput(id + " hears Failed late"));
      assertThat(host.output()).doesNotContain("Bug in", "Allow UDP", "Allow TCP", "gossip.seeds");
      assertThat(seed.problems()).noneMatch(problem -> problem.remedy().startsWith("Allow"));
    }
  }

  @ParameterizedTest
  @EnumSource(names = {"NIO", "EPOLL"})
  void nodeWithoutFileDescriptorsSaysSoAndJoinsAfterwards(TransportType transport)
      throws IOException {
    int port = freePort();
    try (HostApplication host = new HostApplication(folder, transport, "ulimit -n 256")) {
      host.run("start a 0 " + seedText(port));
      host.run("problems");
      host.run("use-descriptors");
      GossipNode seed = nodes.start("seed", builder -> builder.bindPort(port));

      await() // longer than a node waits before it reports that it has not joined
          .atMost(PATIENCE)
          .during(Duration.ofSeconds(6))
          .pollInterval(Duration.ofMillis(500))
          .untilAsserted(() -> assertThat(host.run("problems")).contains("ulimit -n"));
      assertThat(host.run("threads")).doesNotContain("globalEventExecutor");
      assertThat(host.output()).doesNotContain("gossip.seeds", "gossip.advertise.host", "Allow");

      host.run("free-descriptors");
      host.awaitOutput("a hears Joined seed");
      await().atMost(PATIENCE).until(() -> names(seed).contains("a"));
    }
  }

  @ParameterizedTest
  @EnumSource(names = {"NIO", "EPOLL"})
  void portInUseAndKilledMemberAreRecognizedOnAGermanSystem(TransportType transport)
      throws Exception {
    GossipNode victim = nodes.start("victim");
    int port = address(victim).getPort();
    try (HostApplication host = new HostApplication(folder, transport, german())) {
      assertThat(host.run("start-in-range second " + port)).contains("second listens on");
      assertThat(host.run("start third " + port)).contains("PortInUseException");

      host.run("start watcher 0 " + seedText(port));
      host.awaitOutput("watcher hears Joined victim");
      victim.stop();

      host.awaitOutput("watcher hears Failed victim");
      assertThat(host.output()).containsPattern("watcher hears Failed victim .*connection refused");
    }
  }

  @Test
  void nodeNeedsOnlyTheBaseModuleAndNamesThoseThatAFeatureNeeds() throws IOException {
    GossipNode seed = nodes.start("seed");
    String seedText = seedText(address(seed).getPort());
    // The module for XML is for the logging library of these tests.
    try (HostApplication host =
        new HostApplication(folder, TransportType.NIO, ":", "--limit-modules=java.base,java.xml")) {
      assertThat(host.run("start a 0 " + seedText)).doesNotContain("threw");
      assertThat(host.run("start b 0 " + SERVICE + " " + seedText))
          .contains(SERVICE, "jdk.naming.dns", "b listens on");
      assertThat(host.run("start c 0 " + SERVICE))
          .contains("GossipStartException", SERVICE, "jdk.naming.dns");
      assertThat(host.run("make-signing-key")).doesNotContain("threw");

      await().atMost(PATIENCE).untilAsserted(() -> assertThat(names(seed)).contains("a", "b"));
      assertThat(seed.phase()).isEqualTo(SwimReport.Phase.JOINED);
    }
  }

  @Test
  void nodeCausesNoWarningOfTheJvmWithEpollOnTheClassPath() throws IOException {
    try (HostApplication host = new HostApplication(folder, TransportType.AUTO, ":")) {
      host.run("start a 0 " + seedText(address(nodes.start("seed")).getPort()));
      host.awaitOutput("a hears Joined seed");

      assertThat(host.run("transport")).contains("nio");
      assertThat(host.output()).doesNotContain("WARNING:");
    }
  }

  @Test
  void nodeTakesEpollIfTheJvmAllowsNativeAccess() throws IOException {
    assumeTrue(Epoll.isAvailable());
    try (HostApplication host =
        new HostApplication(
            folder, TransportType.AUTO, ":", "--enable-native-access=ALL-UNNAMED")) {
      host.run("start a 0 " + seedText(freePort()));

      assertThat(host.run("transport")).contains("epoll");
      assertThat(host.output()).doesNotContain("WARNING:");
    }
  }

  /** Returns the shell command that makes the C library speak German. */
  private String german() throws InterruptedException {
    assumeTrue(
        Files.exists(Path.of("/usr/share/locale/de/LC_MESSAGES/libc.mo")),
        "needs the packages locales and libc-l10n");
    String locale = folder.resolve("de_DE.UTF-8").toString();
    int exit;
    try {
      exit =
          new ProcessBuilder("localedef", "-i", "de_DE", "-f", "UTF-8", locale).start().waitFor();
    } catch (IOException e) {
      exit = -1;
    }
    assumeTrue(exit == 0, "localedef cannot make de_DE.UTF-8");
    return "export LOCPATH='" + folder + "' LC_ALL=de_DE.UTF-8 LANGUAGE=de";
  }

  private static String seedText(int port) {
    return (LOOPBACK.contains(":") ? "[" + LOOPBACK + "]" : LOOPBACK) + ":" + port;
  }

  private static int freePort() throws IOException {
    try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      return socket.getLocalPort();
    }
  }
}
