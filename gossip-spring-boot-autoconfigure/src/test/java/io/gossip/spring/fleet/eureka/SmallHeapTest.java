package io.gossip.spring.fleet.eureka;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.netty.util.NetUtil;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.SplittableRandom;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The port for Eureka's clients and the DNS server, in a process with a heap of 200 MB. */
@Tag("slow")
class SmallHeapTest {

  private static final Duration PATIENCE = Duration.ofMinutes(2);
  private static final String PASSWORD =
      "Basic " + Base64.getEncoder().encodeToString("fleet:secret".getBytes(UTF_8));
  private static final HttpClient HTTP =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

  @TempDir private Path folder;
  private Process process;
  private int eurekaPort;
  private int dnsPort;

  @BeforeEach
  void start() throws IOException {
    process =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xmx200m",
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                "-cp",
                System.getProperty("java.class.path"),
                SmallHeapMain.class.getName(),
                "--logging.level.io.gossip=info",
                "--gossip.bind.host=127.0.0.1",
                "--gossip.bind.port=0",
                "--gossip.lists.first-wait=0",
                "--gossip.dns.port=0",
                "--gossip.eureka.port=0",
                "--gossip.eureka.username=fleet",
                "--gossip.eureka.password=secret")
            .redirectErrorStream(true)
            .redirectOutput(folder.resolve("log").toFile())
            .start();
    eurekaPort = port("Eureka's clients at http://127.0.0.1:([0-9]+)");
    dnsPort = port("DNS queries .* at 127.0.0.1:([0-9]+)");
  }

  @AfterEach
  void stop() {
    process.destroyForcibly().onExit().join();
  }

  @Test
  void bothAnswerAgainAfterTheHeapWasFull() throws IOException {
    awaitAnswers();

    // Chance decides which thread meets the full heap, and where.
    for (int round = 1; round <= 4; round++) {
      fillHeapWhileAsking(round);
      awaitAnswers();
    }
  }

  private void fillHeapWhileAsking(int round) throws IOException {
    process.getOutputStream().write('\n');
    process.getOutputStream().flush();
    await()
        .atMost(PATIENCE)
        .pollInterval(Duration.ofMillis(20))
        .ignoreExceptions()
        .until(() -> {
          try (DatagramSocket udp = new DatagramSocket()) {
            udp.send(query());
            new Socket(NetUtil.LOCALHOST4, dnsPort).close();
            new Socket(NetUtil.LOCALHOST4, eurekaPort).close();
          } catch (IOException e) {
            assertThat(process.isAlive()).isTrue(); // a port may be closed meanwhile
          }
          return log().lines().filter(line -> line.endsWith("is free again")).count() >= round;
        });
  }

  @Test
  void unfinishedRequestsWithoutAPasswordTakeLittleMemory() throws IOException {
    List<Socket> strangers = new ArrayList<>();
    try {
      for (int i = 0; i < 1_000; i++) {
        Socket stranger = new Socket(NetUtil.LOCALHOST4, eurekaPort);
        strangers.add(stranger);
        String headers = i % 10 > 0 ? "a:\r\n".repeat(4_000) : "a: " + "b".repeat(16_000);
        stranger.getOutputStream().write(("GET / HTTP/1.1\r\n" + headers).getBytes(US_ASCII));
      }

      awaitAnswers();
    } finally {
      for (Socket stranger : strangers) {
        stranger.close();
      }
    }
    assertThat(log()).doesNotContain("OutOfMemoryError");
  }

  @Test
  void theLargestListIsGivenInEachFormat() throws IOException {
    SplittableRandom random = new SplittableRandom(1);
    int count = 0;
    for (int status = 204; status == 204; count++) {
      byte[] noise = new byte[15_000]; // which cannot be compressed
      random.nextBytes(noise);
      String metadata = "'metadata':{'a':'" + Base64.getEncoder().encodeToString(noise) + "'}";
      String body = Bodies.of("big", "big-" + count, 1 + count, metadata);
      status =
          send(request("/apps/BIG").POST(HttpRequest.BodyPublishers.ofString(body))).statusCode();
      assertThat(status).isIn(204, 413);
    }

    assertThat(count * 20_000).as("bytes of metadata").isGreaterThan(30 << 20);
    for (String format : List.of("xml", "json")) {
      for (String encoding : List.of("identity", "gzip")) {
        HttpRequest.Builder request =
            request("/apps").header("Accept", format).header("Accept-Encoding", encoding);
        // On a busy machine, writing a list can take so long that it counts as a pause.
        HttpResponse<InputStream> list =
            await()
                .atMost(PATIENCE)
                .until(() -> send(request), answer -> answer.statusCode() != 503);
        assertThat(list.statusCode()).isEqualTo(200);
        try (InputStream bytes =
            encoding.equals("gzip") ? new GZIPInputStream(list.body()) : list.body()) {
          assertThat(bytes.transferTo(OutputStream.nullOutputStream())).isGreaterThan(30 << 20);
        }
      }
    }
    assertThat(log()).doesNotContain("OutOfMemoryError");
  }

  @Test
  void aWrongPasswordIsLoggedOnceWithItsAddress() throws IOException {
    for (int i = 0; i < 3; i++) {
      assertThat(send(request("/apps").setHeader("Authorization", "Basic eDp5")).statusCode())
          .isEqualTo(401);
    }

    assertThat(log()).containsOnlyOnce("127.0.0.1 asks at the Eureka port without the right");
  }

  private void awaitAnswers() {
    await()
        .atMost(PATIENCE)
        .ignoreExceptions()
        .until(() -> {
          try (DatagramSocket udp = new DatagramSocket()) {
            udp.setSoTimeout(2_000);
            udp.send(query());
            udp.receive(new DatagramPacket(new byte[512], 512));
          }
          new Socket(NetUtil.LOCALHOST4, dnsPort).close();
          return send(request("/apps")).statusCode() == 200;
        });
  }

  private DatagramPacket query() {
    byte[] bytes =
        "\0\7\0\0\0\1\0\0\0\0\0\0\5books\6gossip\10internal\0\0\41\0\1".getBytes(US_ASCII);
    return new DatagramPacket(bytes, bytes.length, NetUtil.LOCALHOST4, dnsPort);
  }

  private HttpRequest.Builder request(String path) {
    return HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + eurekaPort + "/eureka" + path))
        .header("Authorization", PASSWORD)
        .timeout(Duration.ofMinutes(1));
  }

  private static HttpResponse<InputStream> send(HttpRequest.Builder request) {
    return HTTP.sendAsync(request.build(), HttpResponse.BodyHandlers.ofInputStream()).join();
  }

  private int port(String line) {
    Matcher found =
        await().atMost(PATIENCE).until(() -> Pattern.compile(line).matcher(log()), Matcher::find);
    return Integer.parseInt(found.group(1));
  }

  private String log() throws IOException {
    return new String(Files.readAllBytes(folder.resolve("log")), UTF_8);
  }
}
