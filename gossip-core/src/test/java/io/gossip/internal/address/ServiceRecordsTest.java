package io.gossip.internal.address;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.gossip.netty.ShellStats;
import io.gossip.swim.Seed;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Seeds whose ports are in DNS, with a name server that knows one service. */
class ServiceRecordsTest {

  private static final String SERVICE = "_gossip._tcp.shop.internal";

  private final DatagramSocket server;
  private final ShellStats stats = new ShellStats();
  private final SeedResolver resolver;
  private final AtomicInteger silences = new AtomicInteger();
  private final CompletableFuture<Boolean> answers = new CompletableFuture<>();
  private volatile Supplier<SearchList> search = () -> SearchList.parse(List.of());

  ServiceRecordsTest() throws IOException {
    server = new DatagramSocket(0, InetAddress.getLoopbackAddress());
    Thread thread = new Thread(this::serve, "name-server");
    thread.setDaemon(true);
    thread.start();
    ServiceRecords records =
        new ServiceRecords("dns://127.0.0.1:" + server.getLocalPort(), () -> search.get());
    resolver =
        new SeedResolver(
            "service-records-test", stats, LocalPorts.NONE, records, this::addressesOf);
  }

  @AfterEach
  void close() {
    answers.complete(true);
    resolver.close();
    server.close();
  }

  private InetAddress[] addressesOf(String name) throws UnknownHostException {
    if (silences.getAndDecrement() > 0) {
      answers.join();
    }
    return InetAddress.getAllByName(name);
  }

  private void serve() {
    byte[] buffer = new byte[512];
    while (!server.isClosed()) {
      DatagramPacket question = new DatagramPacket(buffer, buffer.length);
      try {
        server.receive(question);
        byte[] answer = answer(Arrays.copyOf(buffer, question.getLength()));
        server.send(new DatagramPacket(answer, answer.length, question.getSocketAddress()));
      } catch (IOException e) {
        return; // closed
      }
    }
  }

  /**
   * Answers with three records for the service, of which the first has port 0; with a failure in
   * the domain "broken"; and with "no such name" for all others (RFC 1035).
   */
  private static byte[] answer(byte[] question) {
    String text = new String(question, StandardCharsets.US_ASCII);
    boolean known = text.contains("\4shop\10internal\0");
    int error = text.contains("\6broken\0") ? 0x8582 : 0x8583;
    int end = 12;
    while (question[end] != 0) {
      end += question[end] + 1;
    }
    end += 5;
    ByteBuffer answer = ByteBuffer.allocate(512).put(question, 0, end);
    answer.putShort(2, (short) (known ? 0x8580 : error));
    answer.putShort(6, (short) (known ? 3 : 0)).putShort(8, (short) 0).putShort(10, (short) 0);
    for (int port : known ? new int[] {0, 7001, 7002} : new int[0]) {
      byte[] target = {9, 'l', 'o', 'c', 'a', 'l', 'h', 'o', 's', 't', 0};
      answer.putShort((short) 0xC00C).putShort((short) 33).putShort((short) 1).putInt(5);
      answer.putShort((short) (6 + target.length)).putShort((short) 0).putShort((short) 0);
      answer.putShort((short) port).put(target);
    }
    return Arrays.copyOf(answer.array(), answer.position());
  }

  private List<InetSocketAddress> resolve(String host) throws Exception {
    CompletableFuture<List<InetSocketAddress>> answer = new CompletableFuture<>();
    resolver.resolve(new Seed(host, 7946), answer::complete);
    return answer.get(20, TimeUnit.SECONDS);
  }

  @Test
  void aTargetAboutWhichTheNameServerIsSilentDelaysNoOther() throws Exception {
    silences.set(1);

    assertThat(resolve(SERVICE).stream().map(InetSocketAddress::getPort).distinct()).hasSize(1);
  }

  @Test
  void norDoesSuchASeed() throws Exception {
    silences.set(1);
    resolver.resolve(new Seed("localhost", 1), none -> {});
    await().until(() -> silences.get() == 0);

    assertThat(resolve("localhost")).isNotEmpty();
    assertThat(resolver.await("localhost", TimeUnit.SECONDS.toNanos(20))).isNotEmpty();
  }

  @Test
  void hostsAndPortsComeFromTheRecords() throws Exception {
    assertThat(resolve(SERVICE))
        .isNotEmpty()
        .allMatch(address -> address.getAddress().isLoopbackAddress())
        .extracting(InetSocketAddress::getPort)
        .containsOnly(7001, 7002);
  }

  @Test
  void unknownServiceHasNoAddress() throws Exception {
    assertThat(resolve("_gossip._tcp.elsewhere.internal")).isEmpty();
    assertThat(stats.count(ShellStats.Counter.LOOKUPS_FAILED)).isEqualTo(1);
  }

  @Test
  void searchGoesOnAfterAnErrorForOneDomain() throws Exception {
    search = () -> SearchList.parse(List.of("search broken elsewhere internal"));

    assertThat(resolve("_gossip._tcp.shop"))
        .extracting(InetSocketAddress::getPort)
        .containsOnly(7001, 7002);
  }

  @Test
  void seedIsLookedUpAgainAfterALookUpHasThrown() throws Exception {
    search =
        () -> {
          throw new NoClassDefFoundError("thrown by a test");
        };
    assertThat(resolve(SERVICE)).isEmpty();
    assertThat(stats.count(ShellStats.Counter.LOOKUPS_FAILED)).isEqualTo(1);

    search = () -> SearchList.parse(List.of());
    assertThat(resolve(SERVICE)).isNotEmpty();
  }

  @Test
  void nameWithFewerDotsThanNdotsIsTriedInTheSearchDomainsFirst() {
    SearchList pod =
        SearchList.parse(
            List.of("search old", "search shop.svc . svc # of the pod", "options edns0 ndots:5"));

    assertThat(pod.candidates("_g._tcp.a"))
        .containsExactly("_g._tcp.a.shop.svc", "_g._tcp.a.svc", "_g._tcp.a");
    assertThat(pod.candidates("_g._tcp.a.b.c.d")).startsWith("_g._tcp.a.b.c.d").hasSize(3);
    assertThat(pod.candidates("_g._tcp.a.")).containsExactly("_g._tcp.a.");
    assertThat(
            SearchList.parse(List.of("domain lan", "options ndots:x", "")).candidates("_g._tcp.a"))
        .containsExactly("_g._tcp.a", "_g._tcp.a.lan");
  }

  @Test
  void onlyNamesOfServicesAreLookedUpAsServiceRecords() {
    assertThat(ServiceRecords.isService(new Seed(SERVICE, 1))).isTrue();
    assertThat(ServiceRecords.isService(new Seed("_gossip._udp.shop", 1))).isTrue();
    assertThat(ServiceRecords.isService(new Seed("my_service.shop", 1))).isFalse();
    assertThat(ServiceRecords.isService(new Seed("_my_service", 1))).isFalse();
  }
}
