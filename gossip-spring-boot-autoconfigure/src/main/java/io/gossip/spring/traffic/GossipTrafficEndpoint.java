package io.gossip.spring.traffic;

import io.gossip.GossipNode;
import io.gossip.membership.OneLine;
import io.gossip.setting.SettingRefusedException;
import io.gossip.spring.loadbalancer.calls.CallTable;
import io.gossip.spring.service.GossipServices;
import io.gossip.spring.service.ServiceRecord;
import io.gossip.spring.service.Shares;
import io.gossip.spring.settings.FileHolders;
import io.gossip.spring.settings.GossipSettingsEndpoint;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletionStage;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.aot.hint.annotation.RegisterReflectionForBinding;
import org.springframework.boot.actuate.endpoint.Access;
import org.springframework.boot.actuate.endpoint.OperationResponseBody;
import org.springframework.boot.actuate.endpoint.annotation.DeleteOperation;
import org.springframework.boot.actuate.endpoint.annotation.Endpoint;
import org.springframework.boot.actuate.endpoint.annotation.ReadOperation;
import org.springframework.boot.actuate.endpoint.annotation.Selector;
import org.springframework.boot.actuate.endpoint.annotation.WriteOperation;
import org.springframework.boot.actuate.endpoint.web.WebEndpointResponse;

/**
 * The shares of versions, and this application's calls: {@code /actuator/gossiptraffic}. Read-only
 * by default.
 */
@Endpoint(id = "gossiptraffic", defaultAccess = Access.READ_ONLY)
@RegisterReflectionForBinding({
  TrafficDescriptor.class,
  GossipTrafficEndpoint.Written.class,
  GossipTrafficEndpoint.Refusal.class
})
public final class GossipTrafficEndpoint {

  /** The services that have shares, or that this application has called. */
  public record Services(List<TrafficDescriptor> services) implements OperationResponseBody {}

  /**
   * The answer to a change.
   *
   * @param shares all of the service, after the change
   * @param heldByOthers whether other members have confirmed it, so that it outlives this one
   * @param stored whether it has reached the cluster, and a member keeps the settings in a file
   * @param tooOld the ids of members that do not follow shares
   */
  public record Written(
      String service,
      Map<String, Integer> shares,
      boolean heldByOthers,
      boolean stored,
      List<String> tooOld,
      List<String> warnings)
      implements OperationResponseBody {}

  /** Why nothing was changed or found, with the remedy. */
  public record Refusal(String message) {}

  private static final int MAX_NAMES = 100;
  private static final int ACCEPTED = 202;
  private static final int FORBIDDEN = 403;

  private static final Logger log = LoggerFactory.getLogger(GossipTrafficEndpoint.class);

  private final GossipNode node;
  private final ShareTable table;
  private final TrafficReport report;

  /**
   * Creates the endpoint.
   *
   * @param calls {@code null} without the load balancer
   */
  public GossipTrafficEndpoint(
      GossipNode node, ShareTable table, GossipServices services, @Nullable CallTable calls) {
    this.node = node;
    this.table = table;
    this.report = new TrafficReport(table, services, calls);
  }

  /** Returns all services that have shares or calls. */
  @ReadOperation
  public Services services() {
    return new Services(report.services().stream().map(report::of).toList());
  }

  /** Returns the shares of a service, and this application's calls to it. */
  @ReadOperation
  public WebEndpointResponse<?> service(@Selector String service) {
    String name = plain(service);
    TrafficDescriptor found = report.of(name);
    return found.versions().isEmpty()
            && !report.services().contains(name)
            && offersOf(name).isEmpty()
        ? refuse(WebEndpointResponse.STATUS_NOT_FOUND, noSuchService(name))
        : new WebEndpointResponse<>(found);
  }

  /**
   * Gives a version a share of the calls to its service.
   *
   * @param percent 0 to 100
   * @param ahead whether the version is meant although no instance has it yet
   */
  @WriteOperation
  public WebEndpointResponse<?> setShare(
      @Nullable String service,
      @Nullable String version,
      @Nullable String percent,
      @Nullable Boolean ahead) {
    if (service == null
        || !ServiceRecord.isServiceId(plain(service))
        || version == null
        || version.isBlank()) {
      return refuse(
          WebEndpointResponse.STATUS_BAD_REQUEST,
          "The body must have the name of a service, a version and a percent, as in {\"service\": \"stock\", \"version\": \"2\", \"percent\": 10}");
    }
    if (percent == null || !percent.matches("100|\\d{1,2}")) {
      return refuse(
          WebEndpointResponse.STATUS_BAD_REQUEST,
          "percent must be a whole number from 0 to 100, but was '" + percent + "'");
    }
    String name = plain(service);
    int share = Integer.parseInt(percent);
    String unknown = whyUnknown(name, version);
    boolean isWithdrawal = share == 0 && table.of(name).percents().containsKey(version);
    if (unknown != null
        && !isWithdrawal
        && !Boolean.TRUE.equals(ahead)
        && node.settings().whyReadOnly().isEmpty()) {
      return refuse(
          WebEndpointResponse.STATUS_NOT_FOUND,
          unknown
              + ". Nothing was changed. To set a share before an instance starts, add \"ahead\": true");
    }
    return write(name, former -> with(former, version, share), unknown);
  }

  /** Removes all shares of a service, so that its instances are called in turn. */
  @DeleteOperation
  public WebEndpointResponse<?> removeShares(@Selector String service) {
    String name = plain(service);
    boolean hasShares = !table.of(name).isEmpty();
    if (!hasShares && offersOf(name).isEmpty()) {
      return refuse(WebEndpointResponse.STATUS_NOT_FOUND, noSuchService(name));
    }
    return write(name, former -> Shares.NONE, hasShares ? null : name + " had no shares");
  }

  private WebEndpointResponse<?> write(
      String service, UnaryOperator<Shares> change, @Nullable String warning) {
    Optional<String> readOnly = node.settings().whyReadOnly();
    if (readOnly.isPresent()) {
      return refuse(FORBIDDEN, "Shares are kept among the settings, and " + readOnly.get());
    }
    CompletionStage<Void> held;
    try {
      held = table.change(service, change);
    } catch (SettingRefusedException e) {
      return refuse(GossipSettingsEndpoint.statusOf(e), String.valueOf(e.getMessage()));
    }
    Map<String, Integer> shares = table.of(service).percents();
    log.info(
        "The shares of {} are now {}", service, shares.isEmpty() ? "removed" : OneLine.of(shares));
    boolean isConfirmed =
        held.handle((done, failure) -> failure == null).toCompletableFuture().join();
    boolean isHeld = isConfirmed && !node.sample(1).isEmpty();
    boolean isStored = isConfirmed && FileHolders.areKnownTo(node);
    List<String> tooOld =
        node.members().members().stream()
            .filter(each -> !ShareTable.isFollowedBy(each))
            .map(each -> each.id().value())
            .toList();
    List<String> warnings = new ArrayList<>();
    if (warning != null) {
      warnings.add(warning);
    }
    if (!tooOld.isEmpty()) {
      warnings.add(
          tooOld.size()
              + " members follow no shares, and call all versions in turn: upgrade those that call "
              + service);
    }
    if (!isStored && !shares.isEmpty()) {
      warnings.add(
          "The shares end when the last member stops. To keep them, set gossip.settings.file at one member or more");
    }
    return new WebEndpointResponse<>(
        new Written(
            service, shares, isHeld, isStored, tooOld.stream().limit(MAX_NAMES).toList(), warnings),
        isHeld || isStored ? WebEndpointResponse.STATUS_OK : ACCEPTED);
  }

  private static Shares with(Shares former, String version, int percent) {
    Map<String, Integer> percents = new TreeMap<>(former.percents());
    percents.put(version, percent);
    int sum = percents.values().stream().mapToInt(each -> each).sum();
    if (sum > 100) {
      throw new SettingRefusedException(
          SettingRefusedException.Reason.INVALID,
          "The shares "
              + percents
              + " would add up to "
              + sum
              + " percent. Nothing was changed. Lower another share first, or DELETE all of them");
    }
    return new Shares(percents);
  }

  /** Returns {@code null} if an instance of the service has this version. */
  private @Nullable String whyUnknown(String service, String version) {
    List<ServiceRecord> offers = offersOf(service);
    Set<String> versions = new TreeSet<>();
    offers.stream()
        .map(ServiceRecord::announcedVersion)
        .filter(Objects::nonNull)
        .forEach(versions::add);
    if (offers.isEmpty()) {
      return noSuchService(service);
    }
    return versions.contains(version)
        ? null
        : "No instance of "
            + service
            + " has the version "
            + version
            + ". "
            + (versions.isEmpty()
                ? "They announce none: set gossip.instance.version"
                : "They have " + String.join(", ", versions));
  }

  private List<ServiceRecord> offersOf(String service) {
    return report.offers().filter(each -> each.serviceId().equalsIgnoreCase(service)).toList();
  }

  private String noSuchService(String service) {
    List<String> names =
        report.offers().map(ServiceRecord::serviceId).distinct().sorted().limit(MAX_NAMES).toList();
    return "No member offers the service "
        + service
        + (names.isEmpty() ? "" : ". There are " + String.join(", ", names));
  }

  private static String plain(String service) {
    return service.strip().toLowerCase(Locale.ROOT);
  }

  private static WebEndpointResponse<Refusal> refuse(int status, String message) {
    return new WebEndpointResponse<>(new Refusal(message), status);
  }
}
