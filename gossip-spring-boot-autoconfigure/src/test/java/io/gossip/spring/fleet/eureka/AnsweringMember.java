package io.gossip.spring.fleet.eureka;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.GossipNode;
import io.gossip.membership.Member;
import io.gossip.membership.Membership;
import io.gossip.revocation.RevocationList;
import io.gossip.spring.Cluster;
import io.gossip.spring.service.FirstWait;
import io.gossip.spring.service.GossipServices;
import io.gossip.spring.service.Members;
import io.gossip.swim.SwimReport.Phase;
import io.netty.util.NetUtil;
import java.io.IOException;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.MapConfigurationPropertySource;
import org.springframework.boot.ssl.DefaultSslBundleRegistry;
import org.springframework.boot.ssl.SslBundles;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** A Eureka port on loopback for a view that a test makes up. */
final class AnsweringMember implements AutoCloseable {

  static final Member SELF = Members.member("self", Map.of());

  private static final HttpClient HTTP = HttpClient.newHttpClient();

  /** It only holds the leases, and runs if a test starts it. */
  final GossipNode node =
      GossipNode.builder().id("self").bindHost(NetUtil.LOCALHOST4).bindPort(0).build();

  final GossipServices services;
  final EurekaPort port;
  final Map<String, String> announced = new ConcurrentHashMap<>();
  volatile RevocationList revoked = RevocationList.UNKNOWN;
  final ClusterInstances members;
  private volatile Membership view = Members.view(SELF);
  private volatile Phase phase = Phase.JOINING;
  private volatile Instant now = Instant.EPOCH;

  AnsweringMember(Map<String, String> settings) {
    this(settings, new DefaultSslBundleRegistry());
  }

  AnsweringMember(Map<String, String> settings, SslBundles bundles) {
    MapConfigurationPropertySource source = new MapConfigurationPropertySource(settings);
    source.put("port", "0");
    GossipEurekaProperties properties =
        new Binder(source).bindOrCreate("", GossipEurekaProperties.class);
    services =
        new GossipServices(
            () -> view,
            () -> revoked,
            false,
            () -> CompletableFuture.completedFuture(null),
            node.leases()::all);
    members =
        new ClusterInstances(
            () -> view,
            () -> phase,
            announced::put,
            services,
            node.leases(),
            properties.openReading(),
            FirstWait.usual(() -> now));
    port = new EurekaPort(properties, bundles, members, node);
    port.start();
  }

  void join(Member... others) {
    see(Phase.JOINED, Members.view(SELF, others));
  }

  /** Changes the view, and lets a minute pass. */
  void see(Phase newPhase, Membership newView) {
    seeFor(60, newPhase, newView);
  }

  void seeFor(int seconds, Phase newPhase, Membership newView) {
    view = newView;
    phase = newPhase;
    members.onResync(newView, 1);
    now = now.plusSeconds(seconds);
  }

  HttpRequest.Builder request(String path) {
    return HttpRequest.newBuilder(URI.create(port.url() + path)).timeout(Cluster.PATIENCE);
  }

  HttpResponse<byte[]> send(HttpRequest.Builder request) {
    return HTTP.sendAsync(request.build(), HttpResponse.BodyHandlers.ofByteArray()).join();
  }

  /** Returns the status and the text of the answer, and lets a minute pass. */
  String write(String method, String path, String body) {
    HttpResponse<byte[]> answer =
        send(request(path).method(method, HttpRequest.BodyPublishers.ofString(body)));
    see(phase, view);
    return (answer.statusCode() + " " + new String(answer.body(), StandardCharsets.UTF_8)).strip();
  }

  int status(String path) {
    return send(request(path)).statusCode();
  }

  JsonNode json(String path) {
    HttpResponse<byte[]> response = send(request(path).header("Accept", "application/json"));
    assertThat(response.statusCode()).isEqualTo(200);
    return JsonMapper.shared().readTree(response.body());
  }

  Socket connect() throws IOException {
    Socket socket = new Socket(NetUtil.LOCALHOST4, URI.create(port.url()).getPort());
    socket.setSoTimeout(20_000);
    return socket;
  }

  @Override
  public void close() {
    port.stop();
    node.stop();
  }
}
