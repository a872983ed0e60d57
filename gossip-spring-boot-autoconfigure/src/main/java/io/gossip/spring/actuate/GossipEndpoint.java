package io.gossip.spring.actuate;

import io.gossip.GossipNode;
import io.gossip.membership.NodeId;
import io.gossip.membership.TrailEntry;
import io.gossip.spring.keys.OwnCertificate;
import io.gossip.spring.lifecycle.GossipLeaveLifecycle;
import io.gossip.spring.lifecycle.LocalService;
import io.gossip.spring.service.GossipServices;
import java.time.Instant;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.springframework.aot.hint.annotation.RegisterReflectionForBinding;
import org.springframework.boot.actuate.endpoint.Access;
import org.springframework.boot.actuate.endpoint.SecurityContext;
import org.springframework.boot.actuate.endpoint.annotation.DeleteOperation;
import org.springframework.boot.actuate.endpoint.annotation.Endpoint;
import org.springframework.boot.actuate.endpoint.annotation.ReadOperation;
import org.springframework.boot.actuate.endpoint.annotation.Selector;
import org.springframework.boot.actuate.endpoint.annotation.WriteOperation;
import org.springframework.boot.actuate.endpoint.web.WebEndpointResponse;

/**
 * The cluster as this node sees it: {@code /actuator/gossip}. Only reading is allowed by default.
 * With {@code management.endpoint.gossip.access=unrestricted}, operators can also change the status
 * of this application's service, forget a member, rejoin and leave.
 */
@Endpoint(id = "gossip", defaultAccess = Access.READ_ONLY)
public final class GossipEndpoint {

  private final GossipNode node;
  private final Reports reports;
  private final LocalService local;
  private final Operations operations;
  private final GossipServices services;
  private final Explanations explanations;
  private final @Nullable OwnCertificate certificate;
  private final Function<SecurityContext, ShownValues> shownTo;

  /**
   * Reads from this node.
   *
   * @param leaving lets the node leave the cluster
   * @param certificate certificate of this node; {@code null} if its connections have no TLS
   */
  public GossipEndpoint(
      GossipNode node,
      Reports reports,
      LocalService local,
      GossipLeaveLifecycle leaving,
      GossipServices services,
      Explanations explanations,
      @Nullable OwnCertificate certificate,
      Function<SecurityContext, ShownValues> shownTo) {
    this.shownTo = shownTo;
    this.node = node;
    this.reports = reports;
    this.local = local;
    this.operations = new Operations(node, local, leaving);
    this.services = services;
    this.explanations = explanations;
    this.certificate = certificate;
  }

  /**
   * Returns figures of the cluster and some of its members; 404 while the node does not run. An
   * invalid filter is answered with 400 and a sentence. All filters are texts, because Spring Boot
   * gives no reason when it cannot convert a value.
   *
   * @param zone only members of this zone; "" for members without a zone
   * @param state only members with this status: ALIVE, SUSPECT, LEFT, or DEAD, which is also called
   *     FAILED
   * @param member only the member with this id, with its evidence trail. An id may have characters
   *     that servers refuse in a path
   * @param service only this service and its instances
   * @param search only the members, instances and services that have all these words in a name,
   *     address, port, version, lane, zone or status
   * @param order {@code id}, or {@code trouble} to begin with the members that are not called
   * @param limit greatest number of members, 100 if not given: a large cluster has thousands
   */
  @ReadOperation
  @RegisterReflectionForBinding(GossipDescriptor.class) // the return type does not name it
  public WebEndpointResponse<?> cluster(
      @Nullable String zone,
      @Nullable String state,
      @Nullable String member,
      @Nullable String service,
      @Nullable String search,
      @Nullable String order,
      @Nullable String limit,
      SecurityContext security) {
    MemberQuery query;
    try {
      query =
          new MemberQuery(
              zone,
              MemberQuery.state(state),
              member,
              service,
              Search.of(search),
              MemberQuery.isTroubleFirst(order),
              MemberQuery.limit(limit));
    } catch (IllegalArgumentException e) {
      return PlainText.refuse(e.getMessage());
    }
    Reports.Account account = reports.current();
    return account == null
        ? new WebEndpointResponse<>(WebEndpointResponse.STATUS_NOT_FOUND)
        : new WebEndpointResponse<>(
            descriptorFactory(account, security)
                .describe(account.report(), local, services, query, trail(member)));
  }

  private @Nullable List<TrailEntry> trail(@Nullable String member) {
    return member == null || !NodeId.isValid(member) ? null : reports.trail(new NodeId(member));
  }

  private DescriptorFactory descriptorFactory(Reports.Account account, SecurityContext security) {
    return new DescriptorFactory(
        Instant.now(),
        account.at(),
        node.protection(),
        certificate == null ? null : certificate.notAfter(),
        explanations,
        shownTo.apply(security));
  }

  /** Returns one member; 404 if it is not known. */
  @ReadOperation
  public GossipDescriptor.@Nullable Member member(
      @Selector String nodeId, SecurityContext security) {
    Reports.Account account = reports.current();
    return account == null
        ? null
        : DescriptorFactory.find(account.report(), nodeId).stream()
            .findFirst()
            .map(found ->
                descriptorFactory(account, security)
                    .member(
                        found,
                        account.report().swim().unreachableZones(),
                        reports.trail(found.member().id())))
            .orElse(null);
  }

  /**
   * Changes the status of the service, or performs an action, depending on the body. Both are one
   * operation, because a separate path for actions would be taken for the id of a member.
   *
   * @param status new status of this application's service: UP, OUT_OF_SERVICE, DOWN, or
   *     CANCEL_OVERRIDE to end an earlier override; {@code null} with an action
   * @param action {@code rejoin} asks the seeds again now; {@code leave} leaves the cluster for as
   *     long as this application runs; {@code null} with a status
   */
  @WriteOperation
  @RegisterReflectionForBinding(GossipAction.class) // the return type does not name it
  public WebEndpointResponse<?> perform(@Nullable String status, @Nullable String action) {
    try {
      return operations.perform(status, action);
    } finally {
      reports.markOutdated();
    }
  }

  /**
   * Forgets a member that failed or left.
   *
   * @param member its id, which may have characters that servers refuse in a path
   */
  @DeleteOperation
  public WebEndpointResponse<String> forgetMember(String member) {
    return forget(member);
  }

  /** Forgets a member that failed or left. */
  @DeleteOperation
  public WebEndpointResponse<String> forget(@Selector String nodeId) {
    try {
      return operations.forget(nodeId);
    } finally {
      reports.markOutdated();
    }
  }
}
