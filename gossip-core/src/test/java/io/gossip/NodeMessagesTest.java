package io.gossip;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.gossip.addon.messages.protocol.stream.StreamMember;
import io.gossip.crypto.Key;
import io.gossip.crypto.Keyring;
import io.gossip.crypto.SigningKey;
import io.gossip.membership.Problem;
import io.gossip.message.MessageListener;
import io.gossip.message.MessageRefusedException;
import io.gossip.message.MessageRefusedException.Reason;
import io.gossip.message.MissedMessages;
import io.gossip.message.Publication;
import io.gossip.message.ReceivedMessage;
import io.gossip.netty.Encryption;
import io.gossip.netty.ShellStats;
import io.gossip.netty.Signing;
import io.gossip.netty.Tls;
import io.gossip.netty.TransportType;
import io.gossip.swim.SwimStats;
import java.io.IOException;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.LoggerFactory;

/** Messages between nodes on real sockets. */
class NodeMessagesTest {

  private final LoopbackNodes nodes = new LoopbackNodes();

  private static class Recorder implements MessageListener {
    final List<String> heard = new CopyOnWriteArrayList<>();

    @Override
    public void onMessage(ReceivedMessage message) {
      heard.add(message.text().strip());
    }

    @Override
    public void onMissed(MissedMessages missed) {
      heard.add(missed.reason().name());
    }
  }

  @AfterEach
  void stop() {
    nodes.close();
  }

  private static List<String> record(GossipNode node) {
    Recorder recorder = new Recorder();
    node.messages().subscribe(recorder);
    return recorder.heard;
  }

  private static void awaitListeners(GossipNode node, int count) {
    LoopbackNodes.until(
        () -> node.members().members().stream().filter(StreamMember::listens).count() == count);
  }

  private static boolean hasMessageThread(GossipNode node) {
    return Thread.getAllStackTraces().keySet().stream()
        .anyMatch(thread -> thread.getName().equals("gossip-" + node.id() + "-messages"));
  }

  private static void publishAndAwait(GossipNode node, String text) {
    assertThat(node.messages().publish("n", text).held()).succeedsWithin(Duration.ofSeconds(20));
  }

  private static void assertRefused(GossipNode node, int bytes, Reason reason, String text) {
    assertThatThrownBy(() -> node.messages().publish("list", new byte[bytes]))
        .hasMessageContaining(text)
        .isInstanceOfSatisfying(
            MessageRefusedException.class, e -> assertThat(e.reason()).isEqualTo(reason));
  }

  @Test
  void messagesPublishedRightBeforeACloseArriveInOrder() {
    List<String> atB = record(nodes.start("b"));
    List<String> atC = record(nodes.start("c"));
    GossipNode a = nodes.start("a");
    List<String> atA = record(a);
    awaitListeners(a, 3);
    List<String> texts = IntStream.range(0, 200).mapToObj(String::valueOf).toList();
    List<Publication> receipts =
        texts.stream().map(text -> a.messages().publish("n", text)).toList();
    a.close();
    await().untilAsserted(() -> assertThat(List.of(atA, atB, atC)).containsOnly(texts));
    assertThat(receipts)
        .allSatisfy(receipt -> assertThat(receipt.held()).succeedsWithin(Duration.ofSeconds(5)));
    assertThat(a.messages().stats().published()).isEqualTo(200);
  }

  @Test
  void aPublisherThatStopsWithoutContactLogsTheLoss() {
    Logger logger = (Logger) LoggerFactory.getLogger("io.gossip.addon.messages");
    ListAppender<ILoggingEvent> lines = new ListAppender<>();
    lines.start();
    logger.addAppender(lines);
    logger.setLevel(Level.WARN);
    try {
      GossipNode first = nodes.start("first");
      GossipNode cutOff = nodes.build("cut-off", builder -> builder.seeds("127.0.0.1:1"));
      cutOff.start();
      first.messages().publish("n", "nobody else is expected");
      cutOff.messages().publish("n", "lost");

      first.close();
      assertThat(lines.list).isEmpty();
      cutOff.close();

      assertThat(lines.list).singleElement().asString().contains("have reached none of them");
    } finally {
      logger.detachAppender(lines);
      logger.setLevel(null);
    }
  }

  @Test
  void receiptCountsTheMembersThatListen() {
    GossipNode a = nodes.start("a");
    record(nodes.start("b"));
    nodes.start("deaf");
    nodes.awaitCluster();
    awaitListeners(a, 1);
    assertThat(a.messages().publish("n", "x").members()).isEqualTo(1);
  }

  @Test
  void refusalsSayWhatToDo() {
    GossipNode a = nodes.build("a", builder -> builder.seeds("127.0.0.1:1"));
    assertRefused(a, 1, Reason.NOT_RUNNING, "publish after its start");
    a.start();
    assertRefused(
        a, 300_000, Reason.TOO_LARGE, "list has 300,004 bytes, a message has room for 262,144");
    assertThatThrownBy(() ->
            IntStream.range(0, 1_000).forEach(i -> a.messages().publish("list", new byte[100_000])))
        .hasMessageContaining("32 MiB")
        .hasMessageContaining("gossip.messages.buffer-size");
    await()
        .until(() ->
            a.problems().stream().anyMatch(each -> each.kind() == Problem.Kind.MESSAGES_REFUSED));
    assertThatThrownBy(() -> a.messages().publish("", "x"))
        .isInstanceOf(IllegalArgumentException.class);
    a.leave();
    assertRefused(a, 1, Reason.NOT_RUNNING, "before it leaves");
    assertThat(a.messages().stats().refused()).isEqualTo(4);
  }

  @Test
  void slowListenerIsToldWhatItHasMissedAndGoesOn() {
    GossipNode a = nodes.start("a", builder -> builder.messageBufferBytes(2 << 20));
    CompletableFuture<Void> released = new CompletableFuture<>();
    Recorder slow =
        new Recorder() {
          @Override
          public void onMessage(ReceivedMessage message) {
            super.onMessage(message);
            released.join();
          }
        };
    a.messages().subscribe(slow);
    a.messages().publish("n", "1");
    await().until(() -> slow.heard.size() == 1);
    for (int i = 2; i <= 9; i++) {
      a.messages().publish("n", i + " ".repeat(250_000)).held().toCompletableFuture().join();
    }
    released.complete(null);
    await()
        .untilAsserted(
            () -> assertThat(slow.heard).containsExactly("1", "SLOW_LISTENER", "7", "8", "9"));
  }

  @Test
  void listenerIsToldThatItsNodeWasStopped() {
    GossipNode a = nodes.start("a");
    List<String> heard = record(a);
    a.stop();
    a.start();
    a.messages().publish("n", "again");
    await().untilAsserted(() -> assertThat(heard).containsExactly("AWAY", "again"));
  }

  @Test
  void refusedMemberIsNeitherHeardNorMissedAndLeavesWithAllAnswers() {
    nodes.start("a");
    GossipNode picky =
        nodes.start(
            "picky",
            builder -> builder.memberFilter(member -> !member.id().value().equals("refused")));
    List<String> heard = record(picky);
    GossipNode refused = nodes.start("refused");
    await()
        .until(() ->
            refused.members().members().size() == 3
                && picky.stats().dropped(SwimStats.Drop.FILTERED) > 0);
    awaitListeners(refused, 1);
    refused.messages().publish("n", "x");
    await().until(() -> hasMessageThread(picky));
    long probes = picky.stats().count(SwimStats.Counter.PROBES);
    await("longer than a gap is waited for")
        .atMost(Duration.ofSeconds(30))
        .until(() -> picky.stats().count(SwimStats.Counter.PROBES) > probes + 30);
    assertThat(refused.leave())
        .succeedsWithin(Duration.ofSeconds(10))
        .extracting(SpreadResult::informed)
        .isEqualTo(2);
    assertThat(heard).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"plain", "nio", "keys", "tls", "signed"})
  void hundredThousandMessagesInALoopAndTheLargestOneArriveInOrder(String kind) {
    Encryption keys = Encryption.with(Keyring.of(Key.random(new SecureRandom())));
    UnaryOperator<GossipNodeBuilder> setUp =
        builder ->
            switch (kind) {
              case "nio" -> builder.transport(TransportType.NIO);
              case "keys" -> builder.encryption(keys);
              case "tls" -> builder.encryption(keys).tls(Tls.with(TlsStreamsTest.MEMBER));
              case "signed" -> builder.signing(new Signing(SigningKey.generate(), false, true));
              default -> builder;
            };
    List<GossipNode> all = Stream.of("a", "b", "c").map(id -> nodes.start(id, setUp)).toList();
    List<AtomicInteger> inOrder = new ArrayList<>();
    for (GossipNode node : all) {
      AtomicInteger next = new AtomicInteger();
      inOrder.add(next);
      node.messages()
          .subscribe(message ->
              next.set(
                  ByteBuffer.wrap(message.payload()).getInt() == next.get() ? next.get() + 1 : -1));
    }

    for (int i = 0; i <= 100_000; i++) {
      all.get(0)
          .messages()
          .publish(
              "n", ByteBuffer.allocate(i == 7 ? Messages.MAX_BYTES - 1 : 200).putInt(i).array());
    }

    await()
        .atMost(Duration.ofMinutes(2))
        .untilAsserted(() -> assertThat(inOrder).allMatch(next -> next.get() == 100_001));
    assertThat(all)
        .allMatch(node -> node.shellStats().count(ShellStats.Counter.ENGINE_FAULTS) == 0);
  }

  @Test
  void nodeHasNoThreadForMessagesUnlessItListensAndRuns() {
    GossipNode a = nodes.start("a");
    GossipNode late = nodes.start("late");
    AtomicBoolean listens = new AtomicBoolean();
    Recorder recorder =
        new Recorder() {
          @Override
          public boolean isListening() {
            return listens.get();
          }
        };
    late.messages().subscribe(recorder);
    nodes.awaitCluster();
    publishAndAwait(a, "unwanted");
    assertThat(hasMessageThread(late)).isFalse();
    assertThat(late.state()).isEmpty();

    listens.set(true);
    a.messages().publish("n", "wanted");
    await().until(() -> recorder.heard.contains("wanted"));

    listens.set(false);
    await().atMost(Duration.ofSeconds(30)).until(() -> !hasMessageThread(late));
    listens.set(true);
    a.messages().publish("n", "again");
    await()
        .untilAsserted(
            () -> assertThat(recorder.heard).endsWith("wanted", "again").doesNotHaveDuplicates());

    late.stop();
    await().until(() -> !hasMessageThread(late));
  }

  @Test
  void messagesGoOnAfterAChangeOfKeys() {
    Keyring old = Keyring.of(Key.random(new SecureRandom()));
    GossipNode a = nodes.start("a", builder -> builder.encryption(Encryption.with(old)));
    GossipNode b = nodes.start("b", builder -> builder.encryption(Encryption.with(old)));
    List<String> heard = record(b);
    awaitListeners(a, 1);
    publishAndAwait(a, "before");

    Keyring next = Keyring.of(Key.random(new SecureRandom()));
    List.of(a, b).forEach(node -> node.keyring(next));
    a.messages().publish("n", "after");

    await().untilAsserted(() -> assertThat(heard).containsExactly("before", "after"));
  }

  @Test
  void frameBeyondTheLimitClosesItsStreamAndIsCounted() throws IOException {
    GossipNode a = nodes.build("a", builder -> builder);
    record(a);
    a.start();
    try (Socket socket = new Socket()) {
      socket.connect(LoopbackNodes.address(a));
      socket.setSoTimeout(10_000);
      socket
          .getOutputStream()
          .write(
              ByteBuffer.allocate(23)
                  .putInt(19)
                  .put(new byte[] {'G', 'M', 1})
                  .putLong(7)
                  .putLong(a.members().self().identity().handle())
                  .array());
      assertThat(socket.getInputStream().readNBytes(17))
          .as("the welcome")
          .startsWith(0, 0, 0, 13, 0, 0, 0, 9, 2);

      socket.getOutputStream().write(ByteBuffer.allocate(8).putInt(4).putInt(1 << 30).array());

      assertThat(socket.getInputStream().read()).isEqualTo(-1);
    }
    assertThat(a.shellStats().count(ShellStats.Counter.FRAMES_TOO_LONG)).isOne();
  }
}
