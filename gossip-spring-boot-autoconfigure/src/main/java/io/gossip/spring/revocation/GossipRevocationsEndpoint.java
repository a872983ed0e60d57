package io.gossip.spring.revocation;

import io.gossip.revocation.Revocation;
import io.gossip.setting.SettingRefusedException;
import io.gossip.spring.actuate.Bodies;
import io.gossip.spring.service.RevocationText;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.aot.hint.annotation.RegisterReflectionForBinding;
import org.springframework.boot.actuate.endpoint.Access;
import org.springframework.boot.actuate.endpoint.annotation.DeleteOperation;
import org.springframework.boot.actuate.endpoint.annotation.Endpoint;
import org.springframework.boot.actuate.endpoint.annotation.ReadOperation;
import org.springframework.boot.actuate.endpoint.annotation.Selector;
import org.springframework.boot.actuate.endpoint.annotation.WriteOperation;
import org.springframework.boot.actuate.endpoint.web.WebEndpointResponse;
import org.springframework.boot.convert.DurationStyle;

/** The revocation list: {@code /actuator/gossiprevocations}. No access by default. */
@Endpoint(id = "gossiprevocations", defaultAccess = Access.NONE)
@RegisterReflectionForBinding(ClusterRevocations.Receipt.class)
public final class GossipRevocationsEndpoint {

  private final @Nullable RevocationMonitor monitor;
  private final ClusterRevocations revocations;

  /** Creates the endpoint. Without a monitor, revocation is not in use. */
  public GossipRevocationsEndpoint(@Nullable RevocationMonitor monitor) {
    this.monitor = monitor;
    this.revocations = new ClusterRevocations(monitor);
  }

  /** Returns the list; 404 if revocation is not in use. */
  @ReadOperation
  @RegisterReflectionForBinding(RevocationsDescriptor.class) // the return type does not name it
  public @Nullable Map<String, Object> revocations() {
    return monitor == null ? null : Bodies.of(monitor.describe());
  }

  /**
   * Revokes a member or a certificate. The status is 202 if only the memory of this process has the
   * change, or if the clock of a member is beyond the end.
   *
   * @param until an instant, or a duration from now with a unit
   */
  @WriteOperation
  public WebEndpointResponse<?> revoke(String kind, String subject, String until) {
    return answer(() -> sign(new Revocation(RevocationText.kind(kind), subject, end(until))));
  }

  /** Makes all members ask their sources now, if the action is {@code refresh}. */
  @WriteOperation
  public WebEndpointResponse<?> act(@Selector String action) {
    if (monitor == null || !action.equals("refresh")) {
      return new WebEndpointResponse<>(WebEndpointResponse.STATUS_NOT_FOUND);
    }
    revocations.refresh();
    return new WebEndpointResponse<>(WebEndpointResponse.STATUS_NO_CONTENT);
  }

  /** Ends a revocation, and answers like {@link #revoke}; 404 if the list does not have it. */
  @DeleteOperation
  public WebEndpointResponse<?> lift(String kind, String subject) {
    return answer(() -> {
      Revocation.Kind wanted = RevocationText.kind(kind);
      String name = wanted.normalize(subject);
      boolean isListed =
          revocations.list().entries().stream()
              .anyMatch(entry -> entry.kind() == wanted && entry.subject().equals(name));
      return isListed
          ? receipt(revocations.lift(wanted, name))
          : error("the list has no entry for " + kind + " " + name, 404);
    });
  }

  private WebEndpointResponse<?> sign(Revocation revocation) {
    CompletionStage<ClusterRevocations.Receipt> change = revocations.revoke(revocation);
    String warning = revocations.clockWarning(revocation).orElse(null);
    if (warning == null) {
      return receipt(change);
    }
    ClusterRevocations.Receipt receipt = change.toCompletableFuture().join();
    return new WebEndpointResponse<>(
        Map.of(
            "heldByOthers", receipt.heldByOthers(), "stored", receipt.stored(), "warning", warning),
        202);
  }

  private static Instant end(String until) {
    try {
      if (until.matches("\\d+[smhd]|P.+")) {
        return Instant.now().plus(DurationStyle.detectAndParse(until));
      }
      return Instant.parse(until);
    } catch (DateTimeException | ArithmeticException | IllegalArgumentException e) {
      throw new IllegalArgumentException(
          "until must be like 24h, 7d or 2030-01-31T12:00:00Z, but was '" + until + "'", e);
    }
  }

  private static WebEndpointResponse<?> receipt(
      CompletionStage<ClusterRevocations.Receipt> change) {
    ClusterRevocations.Receipt receipt = change.toCompletableFuture().join();
    return new WebEndpointResponse<>(
        receipt, receipt.heldByOthers() || receipt.stored() ? 200 : 202);
  }

  private static WebEndpointResponse<?> answer(Supplier<WebEndpointResponse<?>> operation) {
    try {
      return operation.get();
    } catch (IllegalArgumentException e) {
      return error(e.getMessage(), 400);
    } catch (SettingRefusedException e) {
      return error(
          e.getMessage(),
          switch (e.reason()) {
            case INVALID -> 400;
            case NOT_ALLOWED -> 403;
            case FULL -> 409;
            case TOO_MANY -> 429;
            case NOT_RUNNING -> 503;
          });
    }
  }

  private static WebEndpointResponse<?> error(@Nullable String message, int status) {
    return new WebEndpointResponse<>(Map.of("error", String.valueOf(message)), status);
  }
}
