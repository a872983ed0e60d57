package io.gossip.spring.fleet.dns;

import io.gossip.membership.Member;
import io.gossip.membership.Membership;
import io.gossip.registry.Lease;
import io.gossip.revocation.RevocationList;
import io.gossip.spring.service.FirstWait;
import io.gossip.spring.service.GossipServices;
import io.gossip.spring.service.Members;
import io.gossip.swim.SwimReport.Phase;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;

/** A DNS server on loopback for a view that a test makes up. */
final class ServedView implements AutoCloseable {

  static final Member SELF = Members.member("self", Map.of());

  volatile Membership view = Members.view(SELF);
  volatile Phase phase = Phase.JOINING;
  private volatile Instant now = Instant.EPOCH;
  volatile List<Lease> leases = List.of();
  private final GossipServices services =
      new GossipServices(
          () -> view,
          () -> RevocationList.UNKNOWN,
          true,
          () -> CompletableFuture.completedFuture(null),
          () -> leases);
  final ListedServices listed =
      new ListedServices(
          () -> view, () -> phase, services, services::whyNotListed, FirstWait.usual(() -> now));
  final DnsServer server =
      new DnsServer(
          new GossipDnsProperties(0, "127.0.0.1", "Gossip.Internal."), listed, () -> false);

  ServedView() {
    server.start();
  }

  /** Makes these the other members, since a minute. */
  void join(Member... others) {
    joinSince(60, others);
  }

  void joinSince(int seconds, Member... others) {
    view = Members.view(SELF, others);
    phase = Phase.JOINED;
    listed.onResync(view, 1);
    now = now.plusSeconds(seconds);
  }

  /** Returns the instances of books, each at a loopback address of its own. */
  static Member[] books(int count, int port) {
    return IntStream.range(0, count)
        .mapToObj(i -> instance("books", "127.1." + i / 250 + "." + (1 + i % 250), port))
        .toArray(Member[]::new);
  }

  static Member instance(String service, String host, int port) {
    return Members.with(
        Members.serving(service + "-" + host + "-" + port, service, port), "service.host", host);
  }

  /** Returns the query for the SRV records of books, without EDNS. */
  static byte[] query() {
    return "\0\7\0\0\0\1\0\0\0\0\0\0\5books\6gossip\10internal\0\0\41\0\1"
        .getBytes(StandardCharsets.US_ASCII);
  }

  @Override
  public void close() {
    server.stop();
  }
}
