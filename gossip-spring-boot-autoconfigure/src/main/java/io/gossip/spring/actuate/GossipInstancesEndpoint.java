package io.gossip.spring.actuate;

import io.gossip.GossipNode;
import io.gossip.membership.Member;
import io.gossip.spring.actuate.status.StatusChanges;
import io.gossip.spring.lifecycle.LocalService;
import io.gossip.spring.service.GossipInstance;
import io.gossip.spring.service.GossipServices;
import io.gossip.spring.service.OutsideInstance;
import io.gossip.spring.service.OutsideRegistration;
import io.gossip.spring.support.tasks.Timeouts;
import java.security.Principal;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.actuate.endpoint.Access;
import org.springframework.boot.actuate.endpoint.OperationResponseBody;
import org.springframework.boot.actuate.endpoint.SecurityContext;
import org.springframework.boot.actuate.endpoint.annotation.Endpoint;
import org.springframework.boot.actuate.endpoint.annotation.ReadOperation;
import org.springframework.boot.actuate.endpoint.annotation.WriteOperation;
import org.springframework.boot.actuate.endpoint.web.WebEndpointResponse;

/**
 * The instances of all services, members or not: {@code /actuator/gossipinstances}. With {@code
 * management.endpoint.gossipinstances.access=unrestricted}, operators can set the status of each.
 */
@Endpoint(id = "gossipinstances", defaultAccess = Access.READ_ONLY)
public final class GossipInstancesEndpoint {
  private static final Duration TIMEOUT = Duration.ofSeconds(10);

  /** The instances, the members first. */
  public record Instances(List<InstanceDescriptor> instances) implements OperationResponseBody {}

  private final GossipServices services;
  private final StatusChanges changes;
  private final Function<SecurityContext, ShownValues> shownTo;

  /** Reads these services, and writes through this node. */
  public GossipInstancesEndpoint(
      GossipNode node, GossipServices services, Function<SecurityContext, ShownValues> shownTo) {
    this.shownTo = shownTo;
    this.services = services;
    this.changes = new StatusChanges(node);
  }

  /** Returns the instances with any status, of one service or of all. */
  @ReadOperation
  public Instances instances(@Nullable String service, SecurityContext security) {
    ShownValues shown = shownTo.apply(security);
    return new Instances(
        Stream.concat(
                members(service).map(each -> InstanceDescriptor.of(each, shown)),
                outside(service).map(each -> InstanceDescriptor.of(each, shown)))
            .toList());
  }

  /**
   * Sets the status of an instance, and waits for the confirmation.
   *
   * @param instance its id, or that of its member
   * @param service needed only if several services have that id
   * @param status UP, OUT_OF_SERVICE, DOWN, or CANCEL_OVERRIDE to end an earlier one
   */
  @WriteOperation
  public WebEndpointResponse<String> setStatus(
      SecurityContext security,
      @Nullable String instance,
      @Nullable String service,
      @Nullable String status) {
    if (instance == null || status == null || !LocalService.isStatus(status)) {
      return PlainText.refuse(
          "the body must have an instance, and the status UP, OUT_OF_SERVICE, DOWN or CANCEL_OVERRIDE");
    }
    List<Member> members =
        members(service)
            .filter(each ->
                each.service().instanceId().equals(instance)
                    || each.member().id().value().equals(instance))
            .map(GossipInstance::member)
            .toList();
    List<String> keys =
        outside(service)
            .filter(each -> each.service().instanceId().equals(instance))
            .map(each -> OutsideRegistration.key(each.application(), instance))
            .distinct()
            .toList();
    int found = members.size() + keys.size();
    if (found != 1) {
      return found == 0
          ? PlainText.of(404, "no instance has the id " + instance + ": a GET lists the ids")
          : PlainText.of(
              409,
              found + " instances have that id: name the service too, or the id of the member");
    }
    Principal user = security.getPrincipal();
    String through =
        "the endpoint gossipinstances" + (user == null ? "" : " (user " + user.getName() + ")");
    String wanted = LocalService.plain(status);
    CompletionStage<StatusChanges.Answer> change =
        keys.isEmpty()
            ? changes.ofMember(members.get(0), wanted, through)
            : changes.ofOutside(keys.get(0), wanted, through);
    StatusChanges.Answer answer =
        Timeouts.completeAfter(
                TIMEOUT,
                change.toCompletableFuture(),
                new StatusChanges.Answer(503, "This node does not answer. Ask another member"))
            .join();
    return PlainText.of(answer.code(), answer.reason().isEmpty() ? wanted : answer.reason());
  }

  private Stream<GossipInstance> members(@Nullable String service) {
    return services.peek().allWithLanes().stream()
        .filter(each -> service == null || service.equalsIgnoreCase(each.service().serviceId()));
  }

  private Stream<OutsideInstance> outside(@Nullable String service) {
    return services.outside().all().stream()
        .filter(each -> service == null || service.equalsIgnoreCase(each.service().serviceId()));
  }
}
