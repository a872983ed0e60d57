package io.gossip.spring.actuate;

import io.gossip.GossipNode;
import io.gossip.SpreadResult;
import io.gossip.membership.Membership;
import io.gossip.membership.NodeId;
import io.gossip.spring.lifecycle.GossipLeaveLifecycle;
import io.gossip.spring.lifecycle.LocalService;
import io.gossip.swim.SwimReport.Phase;
import java.util.Locale;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.actuate.endpoint.web.WebEndpointResponse;

/**
 * Actions that an operator may request of the node. A request that makes no sense is answered with
 * 400 and the reason.
 */
final class Operations {

  /**
   * How long a request waits until the node has left. Leaving takes less, unless its timeout has
   * been made longer.
   */
  private static final long LEAVE_WAIT_SECONDS = 10;

  private static final int ACCEPTED = 202;

  private final GossipNode node;
  private final LocalService local;
  private final GossipLeaveLifecycle leaving;

  Operations(GossipNode node, LocalService local, GossipLeaveLifecycle leaving) {
    this.node = node;
    this.local = local;
    this.leaving = leaving;
  }

  WebEndpointResponse<?> perform(@Nullable String status, @Nullable String action) {
    if (status != null && action == null) {
      return override(status);
    }
    if (action == null || status != null) {
      return PlainText.refuse("the body must have either a status or an action");
    }
    return switch (action.strip().toLowerCase(Locale.ROOT)) {
      case "rejoin" -> rejoin();
      case "leave" -> leave();
      default -> PlainText.refuse("action must be rejoin or leave");
    };
  }

  private WebEndpointResponse<?> override(String status) {
    try {
      local.overrideLastingly(status, "its endpoint gossip");
      return PlainText.answer(local.status().name());
    } catch (IllegalArgumentException e) {
      return PlainText.refuse(String.valueOf(e.getMessage()));
    }
  }

  private WebEndpointResponse<?> rejoin() {
    Phase phase = node.phase();
    if (phase == Phase.LEAVING || phase == Phase.LEFT) {
      return PlainText.refuse(
          "this node has left the cluster: restart the application to join again");
    }
    if (phase == Phase.CONFLICT) {
      return PlainText.refuse(
          "another process has the same node id: restart this application with another"
              + " gossip.node-id");
    }
    node.rejoin();
    return new WebEndpointResponse<>(new GossipAction("rejoin", null, null, null), ACCEPTED);
  }

  private WebEndpointResponse<?> leave() {
    if (node.phase() == Phase.CONFLICT) {
      return PlainText.refuse(
          "another process has the same node id, and the other members would take it for the one"
              + " that leaves");
    }
    try {
      SpreadResult result =
          leaving.depart().toCompletableFuture().get(LEAVE_WAIT_SECONDS, TimeUnit.SECONDS);
      return new WebEndpointResponse<>(
          new GossipAction("leave", result.members(), result.informed(), result.took().toMillis()));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return underWay();
    } catch (TimeoutException e) {
      return underWay();
    } catch (ExecutionException e) {
      throw new IllegalStateException("leaving the cluster must not fail", e);
    }
  }

  /** Answers that the node is still leaving. */
  private static WebEndpointResponse<?> underWay() {
    return new WebEndpointResponse<>(new GossipAction("leave", null, null, null), ACCEPTED);
  }

  WebEndpointResponse<String> forget(String nodeId) {
    if (!NodeId.isValid(nodeId)) {
      return new WebEndpointResponse<>(WebEndpointResponse.STATUS_NOT_FOUND);
    }
    NodeId id = new NodeId(nodeId);
    Membership view = node.members();
    if (view.find(id).isPresent()) {
      return PlainText.refuse(
          nodeId + " is alive; only members that failed or left can be forgotten");
    }
    if (view.departed().stream().noneMatch(member -> member.id().equals(id))) {
      return new WebEndpointResponse<>(WebEndpointResponse.STATUS_NOT_FOUND);
    }
    node.forget(id);
    return new WebEndpointResponse<>(WebEndpointResponse.STATUS_NO_CONTENT);
  }
}
