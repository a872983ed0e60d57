package io.gossip;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.gossip.revocation.StoredRevocations;
import io.gossip.setting.Setting;
import io.gossip.wire.Header;
import io.gossip.wire.Signature;
import io.gossip.wire.SignedBytes;
import io.gossip.wire.TableEntry;
import io.gossip.wire.TableName;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

/** What a node logs about the settings and revocations that others have written. */
class TableWarningsTest {
  private static final AuthorityKey KEY = AuthorityKey.generate();

  private final LoopbackNodes nodes = new LoopbackNodes();
  private final Logger logger = (Logger) LoggerFactory.getLogger("io.gossip.addon");
  private final ListAppender<ILoggingEvent> lines = new ListAppender<>();
  private final GossipNode node =
      nodes.start("a", builder -> builder.revocationAuthority(KEY.holder()));

  @BeforeEach
  void listen() {
    lines.list = new CopyOnWriteArrayList<>();
    lines.start();
    logger.addAppender(lines);
    logger.setLevel(Level.WARN);
  }

  @AfterEach
  void stop() {
    logger.detachAppender(lines);
    logger.setLevel(null);
    nodes.close();
  }

  @Test
  void aWriterWhoseClockIsAheadIsNamedOnceAndThoseWhoFollowItAreNot() {
    TableEntry early = setting("limit", Duration.ofDays(30));
    receive(early);
    receive(setting("other", Duration.ofDays(30)));
    receive(early.next("7", System.currentTimeMillis(), "c"));
    assertThat(warnings()).singleElement().asString().contains("limit", "clock of b was ahead");
  }

  @Test
  void aConflictNamesTheClockThatHasDecidedIt() {
    node.settings().set("limit", "5");
    receive(setting("limit", Duration.ofDays(30)));
    assertThat(warnings())
        .last()
        .asString()
        .contains("by this node and by b", "clock of b was ahead");
  }

  @Test
  void anInitialValueLosesAgainstAnOlderWriteWithoutAConflict() {
    node.settings().fill(Map.of("limit", "5"));
    receive(setting("limit", Duration.ofDays(-3_000)));
    assertThat(node.settings().values()).containsEntry("limit", "6");
    assertThat(warnings()).isEmpty();
  }

  @Test
  void aRevocationThatArrivesAfterItsEndNamesTheClockUnlessItIsInTheFirstList() {
    receiveEndedRevocation("old");
    node.revocations().confirm(Duration.ZERO);
    assertThat(node.revocations().list().isComplete()).isTrue();
    receiveEndedRevocation("stock-1");
    assertThat(warnings())
        .singleElement()
        .asString()
        .contains("stock-1 has no effect", "clock of b is behind");
  }

  private static TableEntry setting(String key, Duration ahead) {
    long stamp = Instant.now().plus(ahead).toEpochMilli();
    return new TableEntry(TableName.SETTINGS, key, "6", stamp, "b", List.of(), null);
  }

  private void receive(TableEntry entry) {
    assertThat(node.settings().restore(List.of(Setting.of(entry)))).isEmpty();
  }

  private void receiveEndedRevocation(String id) {
    Instant late = Instant.now().minus(Duration.ofHours(2));
    String end = late.plus(Duration.ofHours(1)).toString();
    TableEntry entry =
        new TableEntry(
            TableName.REVOCATIONS, "MEMBER " + id, end, late.toEpochMilli(), "b", List.of(), null);
    byte[] signature =
        KEY.holder().sign(SignedBytes.tableEntry(Header.clusterHash("loopback-test"), entry));
    Setting signed = Setting.of(entry.withSignature(new Signature(signature)));
    node.revocations().restore(new StoredRevocations(List.of(signed), List.of(), null));
  }

  /** Leaves out what the threads of the node log, as about a busy machine. */
  private List<String> warnings() {
    return lines.list.stream()
        .map(ILoggingEvent::getFormattedMessage)
        .filter(line -> line.startsWith("Setting ") || line.startsWith("The revocation "))
        .toList();
  }
}
