package io.gossip.spring.fleet.dns;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import io.gossip.lab.Host;
import io.gossip.lab.HostProcess;
import io.gossip.lab.Lab;
import io.gossip.lab.NetworkLab;
import io.gossip.spring.Cluster;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A real HAProxy and nginx, set up as the manual says, in front of three instances in two zones.
 */
@NetworkLab
class ProxiesScenarioTest {

  private static final List<String> PROXY_PORTS = List.of("8000", "8001");

  @Test
  void proxiesLoseNoCallInARollingRestartAndKeepTheirSideInACut(Lab lab, @TempDir Path folder)
      throws Exception {
    Programs.assumeInstalled("haproxy");
    Programs.assumeInstalled("dig");
    assumeFalse(
        Programs.run("nginx -v").matches(".*/1\\.(1?\\d|2[0-7])\\..*"), "nginx is older than 1.28");
    Zone north = new Zone(lab.host("north"));
    Zone south = new Zone(lab.host("south"));
    startProxies(north.host, folder);
    north.run("dns", "start 8081", "start 8082");
    south.run("worker", "worker", "start 8083");
    north.awaitBackends("[8081, 8082, 8083]");
    assertThat(north.dig()).hasLineCount(3);

    north.run("failures", "load 8000", "load 8001", "stop 8081", "start 8091");
    north.awaitBackends("[8082, 8083, 8091]");
    north.run("stop 8082", "start 8082");
    north.awaitBackends("[8082, 8083, 8091]");
    south.run("stop 8083", "start 8093");
    north.awaitBackends("[8082, 8091, 8093]");
    assertThat(north.run("failures")).isEqualTo("[]");

    // A member may stop between a list of targets and the questions for their addresses.
    String target = HexFormat.of().formatHex("ip-10-44-0-2".getBytes(StandardCharsets.US_ASCII));
    north.host.rules(
        "table inet lost { chain in { type filter hook input priority 0; udp dport 8600 @th,168,96 0x"
            + target
            + " drop; }; }\n");
    lab.pass(Duration.ofSeconds(6));
    north.awaitBackends("[8082, 8091, 8093]");
    north.host.run("nft", "delete table inet lost");

    south.host.unplug();
    await().atMost(Cluster.PATIENCE).untilAsserted(() -> assertThat(north.dig()).hasLineCount(2));
    await().atMost(Cluster.PATIENCE).until(() -> north.run("phase").equals("ISOLATED"));
    north.run("start 8094");
    north.awaitBackends("[8082, 8091, 8094]");
  }

  /** They end with their host. */
  private static void startProxies(Host host, Path folder) throws IOException {
    Path haproxy = Files.writeString(folder.resolve("haproxy.cfg"), DnsPage.example("haproxy", 0));
    Path nginx =
        Files.writeString(
            folder.resolve("nginx.conf"),
            "user root; pid "
                + folder
                + "/pid; events {} http { access_log off; "
                + DnsPage.example("nginx", 0)
                + "}");
    host.run("haproxy", "-D", "-n", "100", "-f", haproxy.toString());
    host.run("nginx", "-e", folder + "/errors", "-c", nginx.toString());
  }

  /** The host of a {@link ZoneMain}. */
  private static final class Zone {
    final Host host;
    private final HostProcess process;
    private final BlockingQueue<String> answers = new LinkedBlockingQueue<>();

    Zone(Host host) {
      this.host = host;
      process =
          host.java(
              host.name(),
              List.of("-Xmx384m"),
              Map.of(),
              ZoneMain.class,
              List.of(host.address()),
              line -> {
                if (line.startsWith("#")) {
                  answers.add(line.substring(1));
                }
              });
    }

    /** Returns the answer to the last command. */
    String run(String... commands) throws InterruptedException {
      String answer = "";
      for (String command : commands) {
        process.tell(command);
        answer = Objects.requireNonNull(answers.poll(2, TimeUnit.MINUTES), command);
      }
      return answer;
    }

    String dig() throws IOException {
      return host.run("sh", "-c", DnsPage.example("sh", 0));
    }

    void awaitBackends(String ports) {
      for (String proxy : PROXY_PORTS) {
        await("proxy at " + proxy)
            .atMost(Duration.ofSeconds(90))
            .untilAsserted(() -> assertThat(run("backends " + proxy)).isEqualTo(ports));
      }
    }
  }
}
