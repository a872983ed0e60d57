package io.gossip.applications;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.GossipNode;
import io.gossip.applications.StockServer.Mode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** A service that one client calls, so that no client profits from the failures of another. */
final class CalledService {
  /** How the caller knows the instances. */
  enum Source {
    MEMBERS,
    OTHER_REGISTRY
  }

  static final HttpClient HTTP =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
  private static final AtomicInteger NUMBERS = new AtomicInteger();

  private final ApplicationProcess caller;
  final Source source;
  final String path;
  final String name;
  final List<StockServer> servers = new ArrayList<>();
  final List<GossipNode> nodes = new ArrayList<>();
  final List<String> entries = new ArrayList<>();
  CompletableFuture<String> held = new CompletableFuture<>();

  /** Starts an instance in each zone, for the client that the caller has under this path. */
  CalledService(ApplicationProcess caller, String path, Source source, String... zones) {
    this.caller = caller;
    this.source = source;
    this.path = path;
    name = path + "-" + NUMBERS.incrementAndGet();
    Stream.of(zones).forEach(zone -> add(zone, Mode.WELL));
  }

  StockServer add(String zone, Mode mode) {
    StockServer server = new StockServer(name + "-" + servers.size());
    server.mode = mode;
    servers.add(server);
    if (source == Source.MEMBERS) {
      nodes.add(member(server.id, server.port, zone, Map.of()));
    } else {
      entries.add(server.id + " " + server.port + " " + zone);
    }
    try {
      Files.write(Relays.REGISTRY.resolve(name), entries);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return server;
  }

  /** Adds a member that understands addressees, and announces the port of another application. */
  void addAtAddressOf(ApplicationProcess other, String zone) {
    nodes.add(
        member(name + "-gone", other.ports().http(), zone, Map.of("gossip.addressee", "web")));
    awaitMembers(nodes.size());
  }

  /** Adds an instance that serves only a lane. */
  StockServer addInLane(String lane) {
    StockServer server = new StockServer(name + "-" + lane);
    servers.add(server);
    GossipNode node =
        member(
            server.id,
            server.port,
            "far",
            Map.of("service.lane", lane, "service.lane-of", name, "service.id", ""));
    nodes.add(node);
    caller.awaitThat(() -> assertThat(node.members().members()).hasSizeGreaterThan(1));
    node.spread().toCompletableFuture().join();
    return server;
  }

  /** Lets each member announce that it understands addressees. */
  void announceAddressees() {
    for (GossipNode node : nodes) {
      node.put("gossip.addressee", "web");
      awaitState(node);
    }
  }

  private void awaitState(GossipNode node) {
    awaitMembers(nodes.size());
    node.spread().toCompletableFuture().join();
  }

  ApplicationProcess caller() {
    return caller;
  }

  void awaitMembers(int count) {
    caller()
        .awaitThat(
            () -> assertThat(caller().get("/members/" + name)).isEqualTo(Integer.toString(count)));
  }

  StockServer first() {
    return servers.get(0);
  }

  String answerOf(int server) {
    return "200 " + servers.get(server).id + ":apple";
  }

  List<String> calls(int count) {
    return IntStream.range(0, count).mapToObj(i -> call().join()).toList();
  }

  /** Returns status and body of the caller's answer, or why there is none. */
  CompletableFuture<String> call() {
    return call("POST", "apple");
  }

  CompletableFuture<String> call(String method, String body, String... headers) {
    HttpRequest request =
        HttpRequest.newBuilder(URI.create(caller().url("/relay/" + path + "/" + name)))
            .headers(
                Stream.concat(Stream.of("Content-Type", "text/plain"), Stream.of(headers))
                    .toArray(String[]::new))
            .method(
                method,
                body.isEmpty()
                    ? HttpRequest.BodyPublishers.noBody()
                    : HttpRequest.BodyPublishers.ofString(body))
            .build();
    return HTTP.sendAsync(request, HttpResponse.BodyHandlers.ofString())
        .handle((answer, failure) ->
            answer == null ? "broken: " + failure : answer.statusCode() + " " + answer.body())
        .completeOnTimeout("no end", 2, TimeUnit.MINUTES);
  }

  /** Lets the first instance hold a call, and waits until it has it. */
  void hold(Mode mode) {
    first().mode = mode;
    held = call();
    caller.awaitThat(() -> assertThat(first().received).hasSize(1));
  }

  /** Lets the host of the first instance fall silent, and its member die. */
  void vanish() {
    first().silencePort();
    nodes.get(0).stop();
  }

  void close() {
    servers.forEach(StockServer::close);
    nodes.forEach(GossipNode::close);
  }

  private GossipNode member(String id, int port, String zone, Map<String, String> moreState) {
    GossipNode node =
        GossipNode.builder()
            .id(id)
            .bindHost(InetAddress.getLoopbackAddress())
            .bindPort(Ports.next())
            .seeds(Ports.HOST + ":" + caller().ports().gossip())
            .state(
                Map.of(
                    "service.id",
                    name,
                    "service.status",
                    "UP",
                    "service.port",
                    Integer.toString(port),
                    "meta.zone",
                    zone))
            .build();
    moreState.forEach(node::put);
    node.start();
    return node;
  }
}
