package io.gossip.spring.fleet.eureka;

import io.gossip.GossipNode;
import io.gossip.membership.Member;
import io.gossip.spring.actuate.status.StatusChanges;
import io.gossip.spring.lifecycle.LocalService;
import io.gossip.spring.service.OutsideRegistration;
import io.netty.handler.codec.http.HttpMethod;
import java.time.InstantSource;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletionStage;

/**
 * Answers the requests that change an instance. A member may still run Eureka's client. Its
 * requests succeed and store nothing, because the cluster knows it better. Not thread-safe.
 */
final class WriteRoutes {

  private final ClusterInstances cluster;
  private final LeaseKeeper keeper;
  private final Registrations registrations;
  private final StatusChanges statuses;
  private final LateCancellations late;

  WriteRoutes(ClusterInstances cluster, LeaseKeeper keeper, GossipNode node) {
    this.cluster = cluster;
    this.keeper = keeper;
    this.registrations = new Registrations(node.leases());
    this.statuses = new StatusChanges(node);
    this.late = new LateCancellations(node.leases(), InstantSource.system());
  }

  /**
   * Returns whether the registrations of others are probably about to arrive. Until then, a 404
   * would lose a cancellation or an operator's metadata, and a 503 would cost a whole heartbeat.
   */
  boolean isEarly(HttpMethod method) {
    return cluster.leases.isAwaited()
        || (!method.equals(HttpMethod.POST) && cluster.hasJustJoined());
  }

  CompletionStage<Reply> answer(EurekaRequest request) {
    String method = request.head().method().name();
    boolean isRegistration =
        method.equals("POST") && !request.name().isEmpty() && request.id().isEmpty();
    if (!request.resource().equals("apps") || (!isRegistration && request.id().isEmpty())) {
      return Reply.UNSUPPORTED.now();
    }
    String readOnly = keeper.whyReadOnly();
    if (readOnly != null) {
      return Reply.refusal(Outcome.FORBIDDEN, readOnly).now();
    }
    String notNow = cluster.whyNoWrites();
    late.remove(request.leaseKey());
    if (notNow != null) {
      if (method.equals("DELETE") && request.part().isEmpty()) {
        late.add(request.leaseKey());
      }
      return Reply.refusal(Outcome.UNAVAILABLE, notNow).now();
    }
    return isRegistration
        ? register(request)
        : change((method + " " + request.part()).strip(), request);
  }

  /** Carries out the cancellations that it had to refuse, if it can write by now. */
  void catchUp() {
    if (keeper.whyReadOnly() == null && cluster.whyNoWrites() == null) {
      late.carryOut(registrations::cancel);
    }
  }

  private CompletionStage<Reply> register(EurekaRequest request) {
    Map<String, String> sent = RegistrationBody.read(request.body().array());
    OutsideRegistration registration = RegistrationRules.check(request.name(), sent);
    List<Member> members = cluster.list.members().find(registration.app(), registration.id());
    if (members.isEmpty()) {
      late.remove(registration.key());
      return registrations
          .register(registration, RegistrationRules.duration(sent))
          .thenCompose(reply ->
              override(registration.key(), RegistrationRules.override(sent), request, reply));
    }
    boolean isOwnClient = members.stream().anyMatch(registration::isAtAddressOf);
    return (isOwnClient
            ? Reply.REGISTERED
            : Reply.refusal(
                Outcome.CONFLICT,
                "The member "
                    + members.get(0).id()
                    + " has this id at another address. Choose another eureka.instance.instance-id"))
        .now();
  }

  /** As at Eureka's server, an override in a registration counts unless there is one already. */
  private CompletionStage<Reply> override(
      String key, String status, EurekaRequest request, Reply reply) {
    boolean isFree = cluster.leases.find(key).filter(held -> held.note().isEmpty()).isPresent();
    return reply.outcome == Outcome.REGISTERED && isFree && !status.equals("UNKNOWN")
        ? statuses.ofRegistration(key, status, through(request)).thenApply(answer -> reply)
        : reply.now();
  }

  private static String through(EurekaRequest request) {
    return "the Eureka port (client " + request.client() + ")";
  }

  private CompletionStage<Reply> change(String what, EurekaRequest request) {
    String key = request.leaseKey();
    List<Member> members = cluster.list.members().find(request.name(), request.id());
    if (!members.isEmpty() && (what.equals("PUT") || what.equals("DELETE"))) {
      // If it has registered before the member joined, the next registration shows whose client it
      // is.
      return registrations
          .cancel(key)
          .thenApply(removal ->
              what.equals("PUT") && removal.outcome == Outcome.OK ? Reply.NOT_FOUND : Reply.OK);
    }
    return switch (what) {
      case "PUT" -> renew(request).now();
      case "DELETE" -> registrations.cancel(key);
      case "PUT status" ->
          setStatus(request, members, request.parameter("value").toUpperCase(Locale.ROOT));
      case "DELETE status" ->
          setStatus(request, members, releases(request) ? "UP" : LocalService.CANCEL_OVERRIDE);
      case "PUT metadata" ->
          members.isEmpty()
              ? registrations.addMetadata(key, request.query())
              : Reply.refusal(
                      Outcome.CONFLICT,
                      "This instance is a member. Change its gossip.instance.metadata")
                  .now();
      default -> Reply.UNSUPPORTED.now();
    };
  }

  /**
   * In a cut the heartbeat counts here, but the client should also try a member that the others
   * hear.
   */
  private Reply renew(EurekaRequest request) {
    Reply reply =
        registrations.renew(
            request.leaseKey(),
            request.parameter(OutsideRegistration.DIRTY),
            request.parameter("status"));
    if (reply.outcome == Outcome.OK && cluster.list.needsMark(request.leaseKey())) {
      registrations.markAsSharing(request.leaseKey());
    }
    return reply.outcome == Outcome.OK && cluster.isCutOff()
        ? Reply.refusal(Outcome.UNAVAILABLE, ClusterInstances.CUT_OFF)
        : reply;
  }

  /** An instance that waits for an operator would get no calls with its own status. */
  private boolean releases(EurekaRequest request) {
    return request.parameter("value").equalsIgnoreCase("UP")
        && cluster
            .leases
            .find(request.leaseKey())
            .filter(held -> !held.note().isEmpty())
            .map(held -> OutsideRegistration.of(held).text("status"))
            .filter(Set.of("STARTING", "OUT_OF_SERVICE")::contains)
            .isPresent();
  }

  private CompletionStage<Reply> setStatus(
      EurekaRequest request, List<Member> members, String value) {
    if (!OutsideRegistration.STATUSES.contains(value)
        && !value.equals(LocalService.CANCEL_OVERRIDE)) {
      throw new IllegalArgumentException(
          "The parameter value must be one of " + OutsideRegistration.STATUSES);
    }
    if (members.size() > 1) {
      return Reply.refusal(
              Outcome.CONFLICT, "Several members have this id. Name one by its node id")
          .now();
    }
    // Scripts put an instance back with UP. A member would then ignore its readiness and health.
    boolean endsOverride = value.equals("UNKNOWN") || (value.equals("UP") && !members.isEmpty());
    String status = endsOverride ? LocalService.CANCEL_OVERRIDE : value;
    String through = through(request);
    return (members.isEmpty()
            ? statuses.ofOutside(request.leaseKey(), status, through)
            : statuses.ofMember(members.get(0), status, through))
        .thenApply(answer -> Reply.of(Outcome.of(answer.code()), answer.reason()));
  }
}
