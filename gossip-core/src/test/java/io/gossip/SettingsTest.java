package io.gossip;

import static io.gossip.LoopbackNodes.until;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.gossip.crypto.Authority;
import io.gossip.crypto.SigningKey;
import io.gossip.netty.Refusals;
import io.gossip.netty.Signing;
import io.gossip.setting.Setting;
import io.gossip.setting.SettingConflict;
import io.gossip.setting.SettingRefusedException;
import io.gossip.setting.SettingRefusedException.Reason;
import io.gossip.setting.SettingsListener;
import io.gossip.swim.SwimStats;
import io.gossip.wire.TableEntry;
import io.gossip.wire.TableName;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Settings on real sockets. */
class SettingsTest {
  private static final Duration PATIENCE = Duration.ofSeconds(10);
  private final LoopbackNodes nodes = new LoopbackNodes();

  @AfterEach
  void stop() {
    nodes.close();
  }

  @Test
  void aSettingReachesListenersAndNewcomersAndOutlivesItsWriter() {
    GossipNode a = nodes.start("a");
    GossipNode b = nodes.start("b");
    List<Map<String, String>> heard = new CopyOnWriteArrayList<>();
    b.settings().subscribe(() -> heard.add(b.settings().values()));
    nodes.awaitCluster();
    CompletionStage<Void> held = a.settings().set("limit", "5");
    assertThat(a.settings().values()).containsEntry("limit", "5");
    a.close();
    assertThat(held).succeedsWithin(PATIENCE);
    until(() -> heard.contains(Map.of("limit", "5")));
    GossipNode c = nodes.start("c");
    assertThat(c.settings().fetch()).succeedsWithin(PATIENCE);
    assertThat(c.settings().entries()).isEqualTo(a.settings().entries());
  }

  @Test
  void aNodeBringsItsSettingsBackAfterAStop() {
    GossipNode a = nodes.start("a");
    assertThat(a.settings().fetch()).succeedsWithin(PATIENCE);
    assertThat(a.settings().set("limit", "5")).succeedsWithin(PATIENCE);
    a.stop();
    assertRefused(() -> a.settings().set("limit", "6"), Reason.NOT_RUNNING, "after its start");
    a.start();
    GossipNode b = nodes.start("b");
    until(() -> b.settings().values().equals(Map.of("limit", "5")));
  }

  @Test
  void anOldCopyBringsNothingDeletedBackAndAnEditedOneIsRefused() {
    Settings a = nodes.start("a").settings();
    a.set("limit", "5");
    Setting old = a.entries().get(0);
    a.remove("limit");
    Setting edited = new Setting("limit", "6", old.stamp() + 60_000, "a", old.proof());
    assertThat(a.restore(List.of(old, edited))).containsExactly(edited);
    assertThat(a.values()).isEmpty();
  }

  @Test
  void theWriterOfTheOlderOfTwoUnrelatedWritesIsTold() {
    GossipNode a = nodes.start("a");
    List<SettingConflict> conflicts = new CopyOnWriteArrayList<>();
    a.settings()
        .subscribe(
            new SettingsListener() {
              @Override
              public void onChange() {}

              @Override
              public void onConflict(SettingConflict conflict) {
                conflicts.add(conflict);
              }
            });
    a.settings().set("limit", "5");
    Setting lost = a.settings().entries().get(0);
    Setting won =
        Setting.of(
            new TableEntry(
                TableName.SETTINGS, "limit", "6", lost.stamp() + 1, "b", List.of(), null));
    GossipNode b = nodes.build("b", builder -> builder.seeds(nodes.seed(a)));
    b.settings().restore(List.of(won));
    b.start();
    until(() -> !conflicts.isEmpty());
    assertThat(conflicts).containsExactly(new SettingConflict(lost, won, true));
  }

  @Test
  void theEarlierOfTwoInitialValuesStays() {
    Settings a = nodes.start("a").settings();
    Settings b = nodes.start("b", builder -> builder.seeds(List.of())).settings();
    a.fill(Map.of("limit", "5"));
    long filledAt = System.currentTimeMillis();
    until(() -> System.currentTimeMillis() > filledAt + 100);
    b.fill(Map.of("limit", "6"));
    b.restore(a.entries());
    assertThat(b.values()).containsEntry("limit", "5");
    assertThat(b.entries()).allMatch(Settings::isFill);
  }

  @Test
  void writesBeyondALimitChangeNothing() {
    Settings a = nodes.start("a").settings();
    assertRefused(
        () -> a.update(Map.of("a", "1", "b", "x".repeat(900))),
        Reason.INVALID,
        "'b' has 901 bytes");
    assertRefused(() -> a.set("", "1"), Reason.INVALID, "a key of 1 to 256 bytes");
    assertRefused(() -> a.update(many(300, "x".repeat(890))), Reason.FULL, "262,144");
    assertThat(a.entries()).isEmpty();
    a.update(many(1_000, "1"));
    assertRefused(() -> a.set("more", "1"), Reason.FULL, "1,001 settings");
    assertRefused(() -> a.update(many(1_000, "2")), Reason.TOO_MANY, "10 a second");
    assertThat(a.values()).isEqualTo(many(1_000, "1"));
  }

  @Test
  void aNodeThatAcceptsPlainPacketsFromTheNetworkTakesNoSettings() {
    GossipNode a = nodes.start("a");
    GossipNode open = nodes.start("open", builder -> builder.bindHost(null));
    nodes.awaitCluster();
    CompletionStage<Void> held = a.settings().set("limit", "5");
    until(() -> open.stats().dropped(SwimStats.Drop.FILTERED) > 0);
    assertThat(open.settings().values()).isEmpty();
    assertRefused(
        () -> open.settings().set("limit", "6"), Reason.NOT_ALLOWED, "gossip.encryption.keys");
    a.stop();
    assertThat(held)
        .failsWithin(PATIENCE)
        .withThrowableThat()
        .withMessageContaining("too few members");
  }

  @Test
  void membersThatSignNeedAnAuthority() {
    GossipNode a =
        nodes.build(
            "a", builder -> builder.signing(new Signing(SigningKey.generate(), false, true)));
    assertRefused(
        () -> a.settings().set("limit", "5"), Reason.NOT_ALLOWED, "gossip.settings.authority");
  }

  @Test
  void onlyTheAuthorityWritesAndOnlyForItsCluster() {
    AuthorityKey key = AuthorityKey.generate();
    GossipNode holder = nodes.start("holder", builder -> builder.settingsAuthority(key.holder()));
    GossipNode reader = nodes.start("reader", builder -> builder.settingsAuthority(key.others()));
    GossipNode forger =
        nodes.start(
            "forger", builder -> builder.settingsAuthority(AuthorityKey.generate().holder()));
    GossipNode unsigned = nodes.start("unsigned");
    nodes.awaitCluster();
    forger.settings().set("forged", "1");
    unsigned.settings().set("unsigned", "1");
    holder.settings().set("limit", "5");
    until(() ->
        reader.protection().refusals().count(Refusals.Reason.AUTHORITY) == 2
            && reader.settings().values().containsKey("limit"));
    assertThat(reader.settings().restore(forger.settings().entries())).hasSize(1);
    assertThat(reader.settings().values()).containsOnlyKeys("limit");
    assertRefused(() -> reader.settings().remove("limit"), Reason.NOT_ALLOWED, "private key");
    GossipNode staging =
        nodes.build(
            "staging", builder -> builder.cluster("staging").settingsAuthority(key.others()));
    assertThat(staging.settings().restore(holder.settings().entries())).hasSize(1);
  }

  @Test
  void theHolderOfANewKeySignsAgainWhatTheOldKeyHasSigned() {
    AuthorityKey old = AuthorityKey.generate();
    AuthorityKey next = AuthorityKey.generate();
    nodes
        .start(
            "a",
            builder -> builder.settingsAuthority(new Authority(List.of(next.key()), old.secret())))
        .settings()
        .set("limit", "5");
    nodes
        .start(
            "b",
            builder -> builder.settingsAuthority(new Authority(List.of(old.key()), next.secret())))
        .settings()
        .fetch();
    Settings c = nodes.start("c", builder -> builder.settingsAuthority(next.others())).settings();
    until(() -> c.values().containsKey("limit"));
    assertThat(c.entries()).extracting(Setting::writer).containsExactly("a");
  }

  static void assertRefused(ThrowingCallable write, Reason reason, String words) {
    assertThatThrownBy(write)
        .hasMessageContaining(words)
        .isInstanceOfSatisfying(
            SettingRefusedException.class, e -> assertThat(e.reason()).isEqualTo(reason));
  }

  private static Map<String, @Nullable String> many(int count, String value) {
    Map<String, @Nullable String> values = new TreeMap<>();
    for (int i = 0; i < count; i++) {
      values.put("key" + i, value);
    }
    return values;
  }
}
