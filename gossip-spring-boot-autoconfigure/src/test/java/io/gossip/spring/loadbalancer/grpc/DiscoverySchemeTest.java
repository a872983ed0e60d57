package io.gossip.spring.loadbalancer.grpc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.gossip.GossipNode;
import io.gossip.membership.Member;
import io.gossip.membership.Membership;
import io.gossip.registry.Lease;
import io.gossip.revocation.RevocationList;
import io.gossip.spring.Cluster;
import io.gossip.spring.addressee.Addressee;
import io.gossip.spring.addressee.AddresseeCheck;
import io.gossip.spring.lane.LaneHeader;
import io.gossip.spring.service.FixedLease;
import io.gossip.spring.service.GossipServices;
import io.gossip.spring.service.LastOutsideInstances;
import io.gossip.spring.service.Members;
import io.gossip.spring.service.Shares;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientInterceptors;
import io.grpc.ManagedChannel;
import io.grpc.ManagedChannelBuilder;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Server;
import io.grpc.ServerBuilder;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.ServerServiceDefinition;
import io.grpc.StatusRuntimeException;
import io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.MetadataUtils;
import io.grpc.stub.ServerCalls;
import io.netty.util.NetUtil;
import java.io.BufferedReader;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Future;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.mock.env.MockEnvironment;

/** Real channels to real servers, for a view that the test makes up. */
class DiscoverySchemeTest {

  private static final Member SELF = Members.member("self", Map.of());
  private static final MethodDescriptor<String, String> NAME =
      MethodDescriptor.newBuilder(new Text(), new Text())
          .setType(MethodDescriptor.MethodType.UNARY)
          .setFullMethodName("Server/Name")
          .build();

  private final List<AutoCloseable> opened = new ArrayList<>();
  private final List<Runnable> watchers = new CopyOnWriteArrayList<>();
  private final CompletableFuture<Void> joined = new CompletableFuture<>();
  private volatile Membership view = Members.view(SELF);
  private volatile List<Lease> leases = List.of();
  private volatile Shares shares = Shares.NONE;
  private volatile Instant now = Instant.EPOCH;
  private final DiscoveryScheme scheme =
      scheme(
          new GossipServices(
              () -> view, () -> RevocationList.UNKNOWN, true, () -> joined, () -> leases));

  @AfterEach
  void close() throws Exception {
    for (AutoCloseable each : opened) {
      each.close();
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"discovery:///stock", "discovery:/Stock", "discovery://stock/"})
  void channelFollowsTheViewAndCallsASuspectOnlyIfNoOtherRemains(String target) throws IOException {
    Member oak = server("oak");
    Member elm = server("elm");
    Channel channel = channel(scheme, target, "round_robin");
    show(oak, elm);
    awaitAnswers(channel, "oak", "elm");
    show(Members.suspected(oak), elm);
    awaitAnswers(channel, "elm");
    show(Members.suspected(oak));
    awaitAnswers(channel, "oak");
  }

  @ParameterizedTest
  @ValueSource(strings = {"round_robin", "pick_first", GroupBalancer.POLICY})
  void lastInstanceGetsNoCallWhileItIsOutOfService(String policy) throws IOException {
    Member oak = server("oak");
    Channel channel = channel(scheme, "discovery:///stock", policy);
    for (int round = 0; round < 2; round++) {
      show(Members.with(oak, "service.status", "OUT_OF_SERVICE"));
      await()
          .atMost(Cluster.PATIENCE)
          .untilAsserted(() ->
              assertThatThrownBy(() -> call(channel))
                  .hasMessageStartingWith("UNAVAILABLE: No instances available for stock"));
      show(oak);
      awaitAnswers(channel, "oak");
    }
  }

  @Test
  void onlyOutsideInstanceIsCalledDuringItsRefreshButNotLongAfterItsEnd() throws IOException {
    Map<String, String> fields =
        Map.of(
            "app",
            "STOCK",
            "instanceId",
            "1",
            "hostName",
            "127.0.0.1",
            "status",
            "UP",
            "port",
            "1",
            "metadata.gRPC_port",
            server("oak").state().getOrDefault("service.port.grpc", ""));
    leases = List.of(new FixedLease("STOCK/1", fields, Map.of(), Duration.ofMinutes(1), 1));
    show();
    awaitAnswers(channel(scheme, "discovery:///stock", "round_robin"), "oak");

    leases = List.of();
    show();

    Channel channel = channel(scheme, "discovery:///stock", "round_robin");
    assertThat(call(channel)).isEqualTo("oak");
    now = now.plus(LastOutsideInstances.KEPT);
    await()
        .atMost(Cluster.PATIENCE)
        .untilAsserted(
            () -> assertThatThrownBy(() -> call(channel)).hasMessageContaining("No instances"));
  }

  @Test
  void callWaitsForTheJoin() throws IOException {
    Future<String> answer =
        ClientCalls.futureUnaryCall(
            channel(scheme, "discovery:///stock", "round_robin").newCall(NAME, CallOptions.DEFAULT),
            "");
    show(server("oak"));
    assertThat(answer).succeedsWithin(Cluster.PATIENCE).isEqualTo("oak");
  }

  @Test
  void channelsOfTwoContextsHaveTheirOwnViews() throws IOException {
    show(server("oak"));
    Membership other = Members.view(SELF, server("elm"));
    DiscoveryScheme second = scheme(new GossipServices(() -> other, true));
    assertThat(call(channel(second, "discovery:///stock", "round_robin"))).isEqualTo("elm");
    assertThat(call(channel(scheme, "discovery:///stock", "round_robin"))).isEqualTo("oak");
  }

  @Test
  void targetWithoutASchemeIsStillAHostAndAPortIsRefused() throws IOException {
    assertThat(
            call(
                channel(
                    scheme,
                    "localhost:" + server("oak").state().get("service.port.grpc"),
                    "pick_first")))
        .isEqualTo("oak");
    assertThatThrownBy(() -> channel(scheme, "discovery:///stock:9090", "pick_first"))
        .hasMessageContaining("no port, but was 'discovery:///stock:9090'");
  }

  @Test
  void eachOf500InstancesIsCalled() throws IOException {
    Member[] fleet = new Member[500];
    for (int i = 0; i < fleet.length; i++) {
      fleet[i] = server("stock-" + i);
    }
    show(fleet);
    awaitAnswers(
        channel(scheme, "discovery:///stock", "round_robin"),
        Stream.of(fleet).map(each -> each.id().value()).toArray(String[]::new));
  }

  @ParameterizedTest
  @CsvSource({
    "production, stock, oak",
    "staging, stock, UNAVAILABLE: The call is meant for",
    "production, mail, UNAVAILABLE: The call is meant for"
  })
  void serverRefusesACallThatIsMeantForAnother(String cluster, String service, String result)
      throws IOException {
    GossipNode node = GossipNode.builder().cluster(cluster).build();
    opened.add(node);
    List<String> seen = new CopyOnWriteArrayList<>();
    Member oak =
        server(
            "oak",
            builder -> {
              builder.intercept(
                  new ServerInterceptor() {
                    @Override
                    public <Q, A> ServerCall.Listener<Q> interceptCall(
                        ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> next) {
                      seen.addAll(headers.keys());
                      return next.startCall(call, headers);
                    }
                  });
              GrpcReceiver.addTo(
                  builder, new AddresseeCheck(node, () -> service, new LaneHeader(true)));
            });
    assertThat(node.state()).containsEntry(Addressee.STATE_KEY, "grpc");
    show(Members.with(oak, Addressee.STATE_KEY, "grpc"));
    Channel channel = channel(scheme, "discovery:///stock", "round_robin");

    if (result.equals("oak")) {
      assertThat(call(channel)).isEqualTo(result);
      assertThat(seen).isNotEmpty().doesNotContain("gossip-addressee");
    } else {
      assertThatThrownBy(() -> call(channel)).hasMessageStartingWith(result);
      assertThat(seen).isEmpty();
    }
  }

  @Test
  void aVersionGetsItsShareWhileItsServerAcceptsConnections() throws IOException {
    shares = new Shares(Map.of("2", 10));
    Member oak = server("oak");
    Member canary = Members.with(server("canary"), "service.version", "2");
    show(oak, server("elm"), canary);
    Channel channel = routed("discovery:///stock");
    await()
        .atMost(Cluster.PATIENCE)
        .untilAsserted(() ->
            assertThat(
                    Stream.generate(() -> call(channel))
                        .limit(100)
                        .filter("canary"::equals)
                        .count())
                .isBetween(8L, 12L));

    shares = new Shares(Map.of("2", 100));
    show(oak, canary);
    awaitAnswers(channel, "canary");
    show(oak, Members.with(canary, "service.port.grpc", "1"));
    awaitAnswers(channel, "oak");
    shares = Shares.NONE;
    show(oak, canary);
    awaitAnswers(channel, "oak", "canary");
  }

  @Test
  void aLaneGoesFromAServersCallToItsChannels() throws IOException {
    Member ofAda =
        Members.member(
            "of-ada",
            Map.of(
                "service.lane",
                "ada",
                "service.lane-of",
                "stock",
                "service.status",
                "UP",
                "service.host",
                "127.0.0.1",
                "service.port",
                server("of-ada").state().getOrDefault("service.port.grpc", "")));
    show(server("oak"), ofAda);
    Channel stock = routed("named");
    GossipNode node = GossipNode.builder().build();
    opened.add(node);
    NettyServerBuilder relay =
        NettyServerBuilder.forAddress(new InetSocketAddress(NetUtil.LOCALHOST4, 0))
            .addService(
                ServerServiceDefinition.builder("Server")
                    .addMethod(
                        NAME,
                        ServerCalls.asyncUnaryCall((question, answer) -> {
                          answer.onNext(call(stock));
                          answer.onCompleted();
                        }))
                    .build());
    GrpcReceiver.addTo(relay, new AddresseeCheck(node, () -> "front", new LaneHeader(true)));
    Server server = relay.build().start();
    opened.add(server::shutdownNow);
    Channel front = channel(scheme, "127.0.0.1:" + server.getPort(), "pick_first");

    for (String lane : List.of("ada", "bob", "ada", "no lane")) {
      Metadata headers = new Metadata();
      headers.put(GrpcLanes.HEADER, lane);
      assertThat(
              call(
                  ClientInterceptors.intercept(
                      front, MetadataUtils.newAttachHeadersInterceptor(headers))))
          .isEqualTo(lane.equals("ada") ? "of-ada" : "oak");
      assertThat(call(front)).isEqualTo("oak");
    }
    awaitAnswers(channel(scheme, "discovery:///stock", "round_robin"), "oak");
  }

  /** Returns a channel as Spring gRPC builds it. */
  private Channel routed(String name) {
    ManagedChannelBuilder<?> builder =
        ManagedChannelBuilder.forTarget("discovery:///stock").usePlaintext();
    scheme.route(
        name,
        builder,
        new MockEnvironment()
            .withProperty("spring.grpc.client.channel.named.target", "discovery:///stock"));
    scheme.assign(builder);
    ManagedChannel channel = builder.build();
    opened.add(0, channel::shutdownNow);
    return channel;
  }

  private void show(Member... members) {
    view = Members.view(SELF, members);
    joined.complete(null);
    watchers.forEach(Runnable::run);
  }

  private DiscoveryScheme scheme(GossipServices services) {
    DiscoveryScheme made =
        new DiscoveryScheme(
            new GrpcServers(
                () -> services,
                () -> service -> shares,
                () -> "production",
                true,
                () -> now,
                task -> {
                  watchers.add(task);
                  return () -> watchers.remove(task);
                }));
    made.afterPropertiesSet();
    opened.add(made::stop);
    return made;
  }

  private Channel channel(DiscoveryScheme of, String target, String policy) {
    ManagedChannelBuilder<?> builder =
        ManagedChannelBuilder.forTarget(target).usePlaintext().defaultLoadBalancingPolicy(policy);
    of.assign(builder);
    ManagedChannel channel = builder.build();
    opened.add(0, channel::shutdownNow);
    return channel;
  }

  /** Starts a server that answers with its name. Its member also announces a web port. */
  private Member server(String name) throws IOException {
    return server(name, builder -> {});
  }

  private Member server(String name, Consumer<ServerBuilder<?>> setUp) throws IOException {
    ServerCallHandler<String, String> handler =
        ServerCalls.asyncUnaryCall((question, answer) -> {
          answer.onNext(name);
          answer.onCompleted();
        });
    NettyServerBuilder builder =
        NettyServerBuilder.forAddress(new InetSocketAddress(NetUtil.LOCALHOST4, 0))
            .addService(ServerServiceDefinition.builder("Server").addMethod(NAME, handler).build());
    setUp.accept(builder);
    Server server = builder.build().start();
    opened.add(server::shutdownNow);
    Member member = Members.with(Members.serving(name, "stock", 1), "service.host", "127.0.0.1");
    return Members.with(member, "service.port.grpc", Integer.toString(server.getPort()));
  }

  private static void awaitAnswers(Channel channel, String... names) {
    await()
        .atMost(Cluster.PATIENCE)
        .ignoreException(StatusRuntimeException.class)
        .untilAsserted(() ->
            assertThat(Stream.generate(() -> call(channel)).limit(names.length + 3L))
                .containsOnly(names));
  }

  private static String call(Channel channel) {
    return ClientCalls.blockingUnaryCall(channel, NAME, CallOptions.DEFAULT, "");
  }

  private static final class Text implements MethodDescriptor.Marshaller<String> {
    @Override
    public InputStream stream(String text) {
      return new ByteArrayInputStream(text.getBytes(StandardCharsets.UTF_8));
    }

    @Override
    public String parse(InputStream bytes) {
      return new BufferedReader(new InputStreamReader(bytes, StandardCharsets.UTF_8))
          .lines()
          .collect(Collectors.joining());
    }
  }
}
