package io.gossip.spring.revocation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.gossip.GossipNode;
import io.gossip.membership.Member;
import io.gossip.membership.Membership;
import io.gossip.membership.NodeId;
import io.gossip.message.MissedMessages;
import io.gossip.revocation.Revocation;
import io.gossip.revocation.RevocationSource;
import io.gossip.spring.Cluster;
import io.gossip.spring.autoconfigure.GossipAutoConfiguration;
import io.gossip.spring.autoconfigure.GossipRevocationAutoConfiguration;
import io.gossip.spring.lifecycle.LocalService;
import io.netty.pkitesting.CertificateBuilder;
import io.netty.pkitesting.X509Bundle;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.mockito.Mockito;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.availability.ApplicationAvailabilityAutoConfiguration;
import org.springframework.boot.availability.ApplicationAvailability;
import org.springframework.boot.availability.AvailabilityChangeEvent;
import org.springframework.boot.availability.ReadinessState;
import org.springframework.boot.ssl.DefaultSslBundleRegistry;
import org.springframework.boot.ssl.SslBundle;
import org.springframework.boot.ssl.SslBundles;
import org.springframework.boot.ssl.pem.PemSslStoreBundle;
import org.springframework.boot.ssl.pem.PemSslStoreDetails;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.ApplicationContext;

@Tag("slow")
class RevocationSourceTest {

  private static final Instant LATER = Instant.parse("2100-01-01T00:00:00Z");

  private final List<Revocation> issuer = new CopyOnWriteArrayList<>();
  private volatile boolean isDown;
  private final ApplicationContextRunner bare =
      new ApplicationContextRunner()
          .withConfiguration(
              AutoConfigurations.of(
                  ApplicationAvailabilityAutoConfiguration.class,
                  GossipAutoConfiguration.class,
                  GossipRevocationAutoConfiguration.class))
          .withPropertyValues(
              "spring.application.name=stock",
              "gossip.node-id=a",
              "gossip.bind.host=127.0.0.1",
              "gossip.bind.port=0",
              "gossip.shutdown.drain-delay=0s",
              "gossip.revocation.interval=1h",
              "gossip.revocation.stale-after=2h",
              "gossip.revocation.startup-timeout=30s");
  private final ApplicationContextRunner runner =
      bare.withBean(RevocationSource.class, () -> this::ask);

  @TempDir private Path folder;

  @Test
  void revokedInstanceIsNeverReadyAndALiftLeavesItsOwnRefusal() {
    issuer.add(Revocation.member("a", LATER));
    runner.run(context -> {
      ready(context);
      assertThat(isReady(context)).isFalse();
      assertThat(context.getBean(LocalService.class).statusCause())
          .isEqualTo("member a is revoked until " + LATER);

      AvailabilityChangeEvent.publish(
          context.getSourceApplicationContext(), ReadinessState.REFUSING_TRAFFIC);
      issuer.clear();
      context.stop();
      context.start();
      assertThat(revocations(context).whyRefusing()).isEmpty();
      assertThat(isReady(context)).isFalse();
    });
  }

  @Test
  void firstMemberThatSeesAChangeMakesTheOthersAsk() {
    runner.run(slow ->
        runner
            .withPropertyValues(
                "gossip.node-id=b",
                "gossip.revocation.interval=1s",
                "gossip.seeds=127.0.0.1:" + Cluster.port(slow))
            .run(quick -> {
              Cluster.awaitMembers(quick, 2);
              issuer.add(Revocation.member("a", LATER));
              soon().until(() -> revocations(slow).whyRefusing().isPresent());
            }));
  }

  @Test
  void failingSourceLeavesTheStoredAnswerInForce() {
    ApplicationContextRunner storing =
        runner.withPropertyValues("gossip.revocation.file=" + folder.resolve("list"));
    issuer.add(Revocation.member("b", LATER));
    storing.run(context -> assertThat(context).hasNotFailed());
    isDown = true;

    storing.run(context -> {
      assertThat(revocations(context).list().entries()).isEqualTo(issuer);
      assertThat(context.getBean(RevocationHealthIndicator.class).health().toString())
          .contains("UP", "issuer is down");
    });
  }

  @Test
  void staleListStopsAnInstanceOnlyIfThePropertySaysSo() {
    isDown = true;
    runner
        .withPropertyValues("gossip.revocation.when-stale=serve-without-list")
        .run(context -> assertThat(revocations(context).whyRefusing()).isEmpty());
    runner
        .withPropertyValues("gossip.revocation.when-stale=refuse")
        .run(context -> {
          ready(context);
          assertThat(isReady(context)).isFalse();
          isDown = false;
          revocations(context).refresh();
          soon().until(() -> isReady(context));
        });
  }

  @Test
  void hangingSourceTimesOutAndGetsFewThreads() {
    Semaphore answers = new Semaphore(0);
    TimedSource source =
        new TimedSource(
            () -> {
              answers.acquireUninterruptibly();
              return List.of();
            },
            Duration.ofMillis(10));

    soon()
        .untilAsserted(
            () -> assertThatThrownBy(source::revocations).hasMessageContaining("still hang"));
    assertThat(answers.getQueueLength()).isLessThanOrEqualTo(TimedSource.MAX_CALLS);
    answers.release(1_000_000);
    soon().ignoreExceptions().until(() -> source.revocations().isEmpty());
  }

  @Test
  void sourceThatWaitsAtASilentSocketIsEndedByItsTimeOut() throws IOException {
    CompletableFuture<IOException> ended = new CompletableFuture<>();
    try (ServerSocket silent = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
        Socket socket = new Socket(silent.getInetAddress(), silent.getLocalPort())) {
      TimedSource source =
          new TimedSource(
              () -> {
                try {
                  socket.getInputStream().readAllBytes();
                } catch (IOException e) {
                  ended.complete(e);
                }
                return List.of();
              },
              Duration.ofSeconds(1));

      assertThatThrownBy(source::revocations).hasMessageContaining("source-timeout");
      soon().until(ended::isDone);
    }
  }

  @Test
  void newCertificateEndsTheRevocationOfTheOldOne() throws Exception {
    X509Bundle old = certificate().ecp256().buildSelfSigned();
    DefaultSslBundleRegistry bundles = new DefaultSslBundleRegistry("own", bundle(old));
    issuer.add(Revocation.certificate(old.getCertificate()));
    runner
        .withBean(SslBundles.class, () -> bundles)
        .withPropertyValues("gossip.ssl.bundle=own")
        .run(context -> {
          assertThat(revocations(context).whyRefusing()).isPresent();
          bundles.updateBundle("own", bundle(certificate().ecp256().buildSelfSigned()));
          soon().until(() -> revocations(context).whyRefusing().isEmpty());
        });
  }

  @Test
  void authorityWithADamagedFileDoesNotSignThatNothingIsRevoked() throws Exception {
    Path file = Files.writeString(folder.resolve("list"), "gossip-revocations 1\nsig");
    keyHolder()
        .withPropertyValues("gossip.revocation.file=" + file)
        .run(context -> {
          assertThat(revocations(context).list().confirmedAt()).isEmpty();
          Files.delete(file);
          soon().until(() -> revocations(context).list().isComplete());
        });
  }

  @Test
  void authorityThatStartsBeforeItsSeedsDoesNotRefuseTraffic() throws Exception {
    try (ServerSocket silent = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      keyHolder()
          .withPropertyValues(
              "gossip.seeds=127.0.0.1:" + silent.getLocalPort(),
              "gossip.join.startup-timeout=0s",
              "gossip.revocation.startup-timeout=0s",
              "gossip.revocation.when-stale=refuse")
          .run(context -> assertThat(revocations(context).whyRefusing()).isEmpty());
    }
  }

  @Test
  void droppedMessagesOfARevokedMemberDoNotMakeTheSourceBeAsked() {
    runner.run(context -> {
      issuer.add(Revocation.member("c", LATER));
      SourcePoller poller = context.getBean(RevocationMonitor.class).poller();
      poller.onMissed(new MissedMessages(MissedMessages.Reason.REVOKED, new NodeId("b"), 1));
      await()
          .during(Duration.ofMillis(700))
          .until(() -> revocations(context).list().entries().isEmpty());
    });
  }

  @Test
  void setUpsThatWouldEnforceNothingFailTheStart() {
    bare.withPropertyValues("gossip.revocation.when-stale=refuse")
        .run(context -> assertThat(context).getFailure().hasMessageContaining("when-stale needs"));
    bare.run(parent -> {
      assertThat(parent.getBeansOfType(RevocationMonitor.class)).isEmpty();
      runner
          .withParent(parent)
          .run(child ->
              assertThat(child).getFailure().hasMessageContaining("move it to the parent"));
    });
  }

  @Test
  void beanExistsWithGossipSwitchedOff() {
    runner
        .withPropertyValues("gossip.enabled=false")
        .run(context -> {
          revocations(context).refresh();
          assertThat(revocations(context).list().entries()).isEmpty();
        });
  }

  @Test
  void signerWhoseClockIsBehindSignsAndNamesTheClocks() throws Exception {
    keyHolder()
        .withPropertyValues("gossip.cluster-name=clocks")
        .run(context -> {
          var endpoint = new GossipRevocationsEndpoint(context.getBean(RevocationMonitor.class));
          try (GossipNode other = startTwoHoursAhead(Cluster.port(context))) {
            Cluster.awaitMembers(context, 2);

            var answer = endpoint.revoke("member", other.id().value(), "1h");

            assertThat(answer.getStatus()).isEqualTo(202);
            assertThat(answer.getBody()).asString().contains("no effect", "clock of b", "stored");
            assertThat(revocations(context).list().entries()).hasSize(1);
          }
        });
  }

  @Test
  void changeThatEndsWithTheProcessGets202() throws Exception {
    keyHolder()
        .run(context -> assertThat(statusesOfRevokeAndLift(context)).containsExactly(202, 202));
  }

  @Test
  void changeThatIsStoredGets200() throws Exception {
    keyHolder()
        .withPropertyValues("gossip.revocation.file=" + folder.resolve("list"))
        .run(context -> assertThat(statusesOfRevokeAndLift(context)).containsExactly(200, 200));
  }

  private static List<Integer> statusesOfRevokeAndLift(ApplicationContext context) {
    var endpoint = new GossipRevocationsEndpoint(context.getBean(RevocationMonitor.class));
    return List.of(
        endpoint.revoke("member", "b", "1h").getStatus(), endpoint.lift("member", "b").getStatus());
  }

  /** A node starts with a generation above the one that it shows. */
  private static GossipNode startTwoHoursAhead(int seed) {
    GossipNode node =
        Mockito.spy(
            GossipNode.builder()
                .id("b")
                .cluster("clocks")
                .seeds("127.0.0.1:" + seed)
                .bindHost(InetAddress.getLoopbackAddress())
                .bindPort(0)
                .build());
    Member self = MemberClocksTest.startedAt("b", Instant.now().plus(Duration.ofHours(2)));
    Mockito.doReturn(new Membership(0, 0, self, List.of(self), List.of())).when(node).members();
    node.start();
    return node;
  }

  private List<Revocation> ask() throws IOException {
    if (isDown) {
      throw new IOException("issuer is down");
    }
    return issuer;
  }

  private ApplicationContextRunner keyHolder() throws Exception {
    X509Bundle key =
        certificate().algorithm(CertificateBuilder.Algorithm.ed25519).buildSelfSigned();
    return bare.withBean(SslBundles.class, () -> new DefaultSslBundleRegistry("key", bundle(key)))
        .withPropertyValues("gossip.revocation.authority=key");
  }

  private static CertificateBuilder certificate() {
    return new CertificateBuilder().subject("CN=a").setIsCertificateAuthority(true);
  }

  private static SslBundle bundle(X509Bundle own) {
    PemSslStoreDetails trusted = PemSslStoreDetails.forCertificate(own.getCertificatePEM());
    return SslBundle.of(
        new PemSslStoreBundle(trusted.withPrivateKey(own.getPrivateKeyPEM()), trusted));
  }

  private static ClusterRevocations revocations(ApplicationContext context) {
    return context.getBean(ClusterRevocations.class);
  }

  private void ready(ApplicationContext context) {
    AvailabilityChangeEvent.publish(context, this, ReadinessState.ACCEPTING_TRAFFIC);
  }

  private static boolean isReady(ApplicationContext context) {
    return context.getBean(ApplicationAvailability.class).getReadinessState()
        == ReadinessState.ACCEPTING_TRAFFIC;
  }

  private static ConditionFactory soon() {
    return await().atMost(Cluster.PATIENCE).pollInterval(Duration.ofMillis(5));
  }
}
