package io.gossip;

import static io.gossip.LoopbackNodes.until;
import static io.gossip.SettingsTest.assertRefused;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.gossip.addon.revocation.protocol.ListConfirmation;
import io.gossip.membership.NodeId;
import io.gossip.message.MessageListener;
import io.gossip.message.MissedMessages;
import io.gossip.message.ReceivedMessage;
import io.gossip.netty.Tls;
import io.gossip.revocation.Revocation;
import io.gossip.revocation.Revocation.Kind;
import io.gossip.revocation.StoredRevocations;
import io.gossip.setting.Setting;
import io.gossip.setting.SettingRefusedException.Reason;
import io.gossip.swim.SwimStats;
import io.gossip.wire.Header;
import io.gossip.wire.Signature;
import io.gossip.wire.SignedBytes;
import io.gossip.wire.TableEntry;
import io.netty.pkitesting.CertificateBuilder;
import io.netty.pkitesting.X509Bundle;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Revocations on real sockets. */
class RevocationsTest {
  private static final Duration PATIENCE = Duration.ofSeconds(10);
  private static final AuthorityKey KEY = AuthorityKey.generate();
  private static final Revocation B = Revocation.member("b", Instant.MAX);
  private static final Revocation C = Revocation.member("c-*", Instant.MAX);
  private final LoopbackNodes nodes = new LoopbackNodes();

  @AfterEach
  void stop() {
    nodes.close();
  }

  @Test
  void aRevokedMemberHearsOfItAndIsIgnoredUntilItIsLifted() {
    GossipNode a = holder("a");
    GossipNode b = other("b");
    List<String> heard = new CopyOnWriteArrayList<>();
    a.messages()
        .subscribe(
            new MessageListener() {
              @Override
              public void onMessage(ReceivedMessage message) {
                heard.add(message.text());
              }

              @Override
              public void onMissed(MissedMessages missed) {
                heard.add(missed.reason().name());
              }
            });
    nodes.awaitCluster();
    assertThat(a.revocations().revoke(B)).succeedsWithin(PATIENCE);
    assertThat(b.revocations().list().find(b.members().self())).contains(B);
    assertRefused(
        () -> b.revocations().lift(Kind.MEMBER, "b"), Reason.NOT_ALLOWED, "no private key");
    assertRefused(() -> b.settings().set("limit", "1"), Reason.NOT_ALLOWED, "revoked");
    assertThat(b.messages().publish("m", "first").held()).succeedsWithin(PATIENCE);
    assertThat(a.revocations().lift(Kind.MEMBER, "b")).succeedsWithin(PATIENCE);
    b.messages().publish("m", "second");
    until(() -> heard.size() == 2);
    assertThat(heard).containsExactly("REVOKED", "second");
  }

  @Test
  void settingsOfARevokedMemberThatIgnoresTheListAreDropped() {
    GossipNode a = holder("a");
    GossipNode b = nodes.start("b");
    nodes.awaitCluster();
    a.revocations().revoke(B);
    b.settings().set("limit", "1");
    until(() -> a.stats().dropped(SwimStats.Drop.FILTERED) > 0);
    assertThat(a.settings().values()).isEmpty();
  }

  @Test
  void aRevocationEndsByItselfAndListenersAreTold() {
    Revocations a = holder("a").revocations();
    List<Integer> sizes = new CopyOnWriteArrayList<>();
    a.subscribe(() -> sizes.add(a.list().entries().size()));
    assertRefused(
        () -> a.revoke(Revocation.member("b", Instant.EPOCH)), Reason.INVALID, "in the future");
    a.revoke(Revocation.member("b", Instant.now().plusMillis(900)));
    until(() -> sizes.contains(0));
    assertThat(a.list().entries()).isEmpty();
  }

  @Test
  void aNewcomerFetchesWhatTheSourceHasAnswered() throws Exception {
    Revocations a = holder("a").revocations();
    a.ask(() -> List.of(B));
    a.ask(() -> List.of(C));
    a.ask(() -> List.of(C));
    assertThatThrownBy(() ->
            a.ask(() -> {
              throw new IOException("down");
            }))
        .hasMessage("down");
    Revocations b = other("b").revocations();
    assertThat(b.fetch()).succeedsWithin(PATIENCE);
    assertThat(b.list().entries()).containsExactly(C);
    assertThat(b.list().find(new NodeId("c-1"))).contains(C);
    assertThat(b.list().find(new NodeId("c"))).isEmpty();
    assertThat(b.list().revision()).isEqualTo(2);
    assertThat(b.list().confirmedAt()).isPresent();
  }

  @Test
  void aMemberKnowsThatAnEntryIsKeptFromIt() throws Exception {
    Revocations a = holder("a").revocations();
    a.ask(() -> List.of(B, C));
    List<Setting> signed = a.stored().signed();
    Revocations b =
        nodes.build("b", builder -> builder.revocationAuthority(KEY.others())).revocations();
    b.restore(new StoredRevocations(signed.subList(1, 3), List.of(), null));
    assertThat(b.list().entries()).containsExactly(C);
    assertThat(b.list().isComplete()).isFalse();
    assertThat(b.list().confirmedAt()).isEmpty();
    b.restore(new StoredRevocations(signed, List.of(), null));
    assertThat(b.list().isComplete()).isTrue();
  }

  @Test
  void gossipOnlyAddsToTheAnswerOfAnOwnSource() throws Exception {
    Revocations a = holder("a").revocations();
    Revocations d = other("d").revocations();
    nodes.awaitCluster();
    d.ask(() -> List.of(B));
    a.lift(Kind.MEMBER, "b");
    assertThat(a.revoke(C)).succeedsWithin(PATIENCE);
    assertThat(d.list().entries()).containsExactly(B, C);
    assertThat(a.list().entries()).containsExactly(C);
  }

  @Test
  void aSlowAnswerDoesNotUndoWhatAnotherHolderHasSignedMeanwhile() throws Exception {
    Revocations slow = holder("slow").revocations();
    Revocations quick = holder("quick").revocations();
    nodes.awaitCluster();
    slow.ask(() -> {
      quick.ask(() -> List.of(B));
      until(() -> slow.list().isComplete());
      return List.of();
    });
    assertThat(slow.list().entries()).containsExactly(B);
  }

  @Test
  void aRevokedCertificateMarksItsMemberAndOpensNoStream() throws Exception {
    X509Bundle bundle =
        new CertificateBuilder()
            .ecp256()
            .subject("CN=member")
            .setIsCertificateAuthority(true)
            .buildSelfSigned();
    SSLContext context = SSLContext.getInstance("TLS");
    context.init(
        bundle.toKeyManagerFactory().getKeyManagers(),
        bundle.toTrustManagerFactory().getTrustManagers(),
        null);
    GossipNode a =
        nodes.start(
            "a", builder -> builder.tls(Tls.with(context)).revocationAuthority(KEY.holder()));
    GossipNode b = nodes.start("b", builder -> builder.tls(Tls.with(context)));
    b.revocations().announce(bundle.getCertificate());
    nodes.awaitCluster();
    a.revocations().revoke(Revocation.certificate(bundle.getCertificate()));
    until(() -> a.revocations().list().find(LoopbackNodes.find(a, "b")).isPresent());
    b.close();
    nodes.start("c", builder -> builder.tls(Tls.with(context)));
    until(() ->
        a.protection().refusals().recent().stream()
            .anyMatch(refused -> refused.detail().startsWith("its certificate is revoked")));
    assertThat(LoopbackNodes.names(a)).doesNotContain("c");
  }

  @Test
  void theFirstMemberWithAnAuthorityDoesNotWaitForTheOthers() {
    nodes.start("plain");
    assertThat(holder("a").revocations().fetch()).succeedsWithin(PATIENCE);
  }

  @Test
  void aHolderDoesNotConfirmAListOfWhichItLacksAPart() throws Exception {
    GossipNode a = holder("a");
    a.revocations().ask(() -> List.of(B, C));
    a.close();
    Revocations d = holder("d").revocations();
    d.restore(
        new StoredRevocations(a.revocations().stored().signed().subList(1, 3), List.of(), null));
    d.confirm(Duration.ZERO);
    assertThat(d.list().isComplete()).isFalse();
  }

  @Test
  void anAnswerFromTheFutureIsEnforcedButNotFresh() {
    Revocations a = nodes.build("a", builder -> builder).revocations();
    a.restore(new StoredRevocations(List.of(), List.of(B), Instant.now().plusSeconds(3_600)));
    assertThat(a.list().entries()).containsExactly(B);
    assertThat(a.list().confirmedAt()).isEmpty();
  }

  @Test
  void aHolderWithALateClockDoesNotMakeAFreshListOld() {
    Revocations a = holder("a").revocations();
    a.confirm(Duration.ZERO);
    Instant fresh = a.list().confirmedAt().orElseThrow();
    receiveLateConfirmation(a);
    assertThat(a.list().confirmedAt()).contains(fresh);
  }

  @Test
  void holdersWhoseClocksDifferDoNotAnswerEachConfirmation() {
    Revocations a = holder("a").revocations();
    a.confirm(Duration.ofMinutes(10));
    receiveLateConfirmation(a);
    a.confirm(Duration.ofMinutes(10));
    assertThat(a.stored().signed()).extracting(Setting::writer).containsExactly("late");
    a.confirm(Duration.ZERO);
    assertThat(a.stored().signed()).extracting(Setting::writer).containsExactly("a");
  }

  @Test
  void subjectsHaveOneSpelling() {
    assertThat(new Revocation(Kind.SERIAL, "00:0A:FF", Instant.MAX).subject()).isEqualTo("aff");
    assertThat(new Revocation(Kind.CERTIFICATE, "AB:".repeat(31) + "AB", Instant.MAX).subject())
        .isEqualTo("ab".repeat(32));
    assertThatThrownBy(() -> Revocation.member("*", Instant.MAX))
        .hasMessageContaining("but was '*'");
  }

  /** Gives the node what a holder signs whose clock is an hour late. */
  private static void receiveLateConfirmation(Revocations node) {
    long millis = System.currentTimeMillis() - 3_600_000;
    TableEntry entry =
        node.stored()
            .signed()
            .get(0)
            .toEntry()
            .orElseThrow()
            .next(ListConfirmation.of(Map.of(), millis).value(), millis, "late");
    byte[] signature =
        KEY.holder().sign(SignedBytes.tableEntry(Header.clusterHash("loopback-test"), entry));
    Setting signed = Setting.of(entry.withSignature(new Signature(signature)));
    assertThat(node.restore(new StoredRevocations(List.of(signed), List.of(), null))).isEmpty();
  }

  private GossipNode holder(String id) {
    return nodes.start(id, builder -> builder.revocationAuthority(KEY.holder()));
  }

  private GossipNode other(String id) {
    return nodes.start(id, builder -> builder.revocationAuthority(KEY.others()));
  }
}
