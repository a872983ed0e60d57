package io.gossip.spring.lifecycle;

import io.gossip.GossipNode;
import io.gossip.membership.AddressText;
import io.gossip.spring.service.LaneState;
import io.gossip.spring.service.ServiceRecord;
import io.gossip.spring.service.ServiceStatus;
import io.gossip.spring.service.StatusCause;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.core.env.Environment;

/**
 * This application's own service. Its status is decided only here. Thread-safe; never blocks.
 *
 * <p>Other components report what happens: the web server listens, the readiness has changed, an
 * operator has set a status, the application closes. This class tells the node what differs from
 * the last announcement. {@link StatusFacts} has the rules for the status.
 */
public final class LocalService {

  /** The value with which an operator ends an override. */
  public static final String CANCEL_OVERRIDE = "CANCEL_OVERRIDE";

  private static final Set<String> OVERRIDES =
      Set.of("UP", "OUT_OF_SERVICE", "DOWN", CANCEL_OVERRIDE);

  private static final Logger log = LoggerFactory.getLogger(LocalService.class);
  private static final String PAUSED = "paused through /actuator/pause until /actuator/resume";

  private final GossipNode node;
  private final Environment environment;
  private final LocalServiceSettings settings;
  private final ServiceNotices notices;
  private final StatusFacts facts;
  private final Map<String, String> registered = new TreeMap<>();

  private volatile boolean isOffered;
  private volatile OverrideListener overrideListener = (status, through, isLasting) -> {};
  private ServiceDefinition definition;
  private boolean announced;

  /** Whether the operator's status is from before this start. */
  private boolean isOverrideRestored;

  /** {@code null} without a web server, and 0 for a container whose port is not known. */
  private @Nullable Integer webPort;

  /** The context path in a servlet container; {@code null} outside of one. */
  private @Nullable String containerPath;

  private @Nullable Integer managementPort;
  private @Nullable Integer grpcPort;
  private String overriddenThrough = "";
  private boolean wasCallable;
  private InheritedValues inherited = InheritedValues.NONE;

  /** Creates the service without announcing it. */
  public LocalService(
      GossipNode node,
      Environment environment,
      ServiceDefinition definition,
      LocalServiceSettings settings) {
    this.node = node;
    this.environment = environment;
    this.definition = definition;
    this.settings = settings;
    this.notices = new ServiceNotices(environment);
    this.facts = new StatusFacts(settings.readiness());
    this.isOffered = settings.register() && ServiceRecord.isServiceId(definition.serviceId());
    node.statusRequests().subscribe(OVERRIDES, this::overrideFromElsewhere);
  }

  /**
   * Returns whether this application offers a service. If not, it is a member that only calls
   * others: by choice, or because its name cannot be that of a service.
   */
  public boolean isOffered() {
    return isOffered;
  }

  /** Returns whether the service is announced at the moment. */
  public synchronized boolean isAnnounced() {
    return announced;
  }

  /** Announces the service from now on. */
  public void announce() {
    change(() -> announced = true);
  }

  /**
   * Announces the service from now on, with metadata in addition to the configured ones.
   *
   * @throws IllegalArgumentException if a member must not announce that much; nothing has changed
   */
  public synchronized void announce(Map<String, String> metadata) {
    Map<String, String> known = record().metadata();
    Map<String, String> former = new LinkedHashMap<>(registered);
    boolean wasAnnounced = announced;
    metadata.forEach((key, value) -> {
      if (!value.equals(known.get(key))) {
        registered.put(key, value);
      }
    });
    announced = true;
    try {
      publish();
    } catch (IllegalArgumentException e) {
      registered.clear();
      registered.putAll(former);
      announced = wasAnnounced;
      throw e;
    }
  }

  /**
   * Takes values from the application's registrations in other registries, in place of those taken
   * before.
   *
   * @return the keys of the metadata for which there is no room; the largest are left out
   */
  public synchronized List<String> inherit(InheritedValues values) {
    Map<String, String> metadata = new TreeMap<>(values.metadata());
    List<String> leftOut = new ArrayList<>();
    while (!metadata.isEmpty()
        && !StateBudget.hasRoom(record(values.withMetadata(metadata)), node.state())) {
      String largest = StateBudget.largest(metadata);
      metadata.remove(largest);
      leftOut.add(largest);
    }
    inherited = values.withMetadata(metadata);
    publish();
    return leftOut;
  }

  /** Withdraws the service for good, so that the application only calls others. */
  public synchronized void endOffer() {
    withdraw();
    isOffered = false;
    notices.ignoreName();
  }

  /** Withdraws the service. The node stays a member. */
  public void withdraw() {
    change(() -> announced = false);
  }

  /**
   * Resets the status after the node has started, for the first time or again. The service gets no
   * calls yet.
   */
  void nodeStarted() {
    change(() -> {
      definition.checkRoom(environment, settings.autoMetadata(), node.state());
      facts.leaving = false;
      facts.serving = false;
      facts.isLate = false;
      if (settings.register() && !isOffered) {
        notices.invalidName(definition.serviceId());
      }
    });
  }

  /**
   * Ends the status {@code LEAVING}, because the application has a new web server after it had
   * closed the previous one.
   */
  void endLeaving() {
    change(() -> facts.leaving = false);
  }

  /** Sets the port on which the web server now listens. */
  void webServer(int port) {
    notices.webServerListens(node.members().self().address().getAddress());
    change(() -> webPort = port);
  }

  /** Sets the port of the servlet container, or 0 if it is not known, and the context path. */
  public void container(int port, String path) {
    change(() -> {
      webPort = port;
      containerPath = path;
    });
  }

  /** Returns whether the application runs in a servlet container, and not in its own web server. */
  synchronized boolean isInContainer() {
    return containerPath != null;
  }

  /** Sets whether the servlet container has yet to answer calls. */
  void awaitContainer(boolean awaits) {
    change(() -> facts.awaitsContainer = awaits);
  }

  /** Returns whether the application is ready, but its servlet container is not. */
  public synchronized boolean awaitsOnlyContainer() {
    return facts.awaitsContainer && facts.hasStarted();
  }

  /** Sets the port of the management server, if it has its own. */
  void managementServer(int port) {
    change(() -> managementPort = port);
  }

  /** Sets the port on which the gRPC server now listens. */
  void grpcServer(int port) {
    change(() -> grpcPort = port);
  }

  /** Notes that all components of the context have started. */
  void serving() {
    change(() -> facts.serving = true);
  }

  /** Sets whether the application accepts calls. */
  void readiness(boolean accepts) {
    change(() -> {
      facts.accepting = accepts;
      wasCallable |= accepts;
    });
  }

  /** Returns whether the application has ever been ready, or the service {@code UP}. */
  synchronized boolean wasCallable() {
    return wasCallable;
  }

  /** Returns whether an offered service has yet to hear that the application is ready. */
  public synchronized boolean awaitsReadiness() {
    return isOffered && settings.readiness() && facts.accepting == null;
  }

  /** Counts the application as ready if that is awaited, and returns whether it was. */
  public synchronized boolean assumeReadiness() {
    boolean awaits = awaitsReadiness();
    if (awaits) {
      readiness(true);
    }
    return awaits;
  }

  /** Sets why the service must get no calls, whatever an operator sets; {@code null} ends that. */
  void refuse(@Nullable String cause) {
    change(() -> facts.refusal = cause);
  }

  /** Sets the status that follows from the observed health group, and the reason for callers. */
  public void health(ServiceStatus status, String cause) {
    change(() -> {
      facts.health = status;
      facts.healthCause = cause;
    });
  }

  /** Sets the status that the application has in another registry, and the reason for callers. */
  public synchronized void statusElsewhere(ServiceStatus status, String cause) {
    if (status != facts.elsewhere || !cause.equals(facts.elsewhereCause)) {
      facts.elsewhere = status;
      facts.elsewhereCause = cause;
      publish();
    }
  }

  /**
   * Uses the properties as they are after a refresh.
   *
   * @throws IllegalArgumentException if a member must not announce that much; nothing has changed
   */
  synchronized void refresh(ServiceDefinition newer) {
    ServiceDefinition former = definition;
    definition = definition.refreshed(newer);
    try {
      publish();
    } catch (IllegalArgumentException e) {
      definition = former;
      throw e;
    }
  }

  /** Returns the lane of the instance; {@code null} for a usual one. */
  public @Nullable String lane() {
    return settings.lane();
  }

  /** Returns the id of the instance. */
  public synchronized String instanceId() {
    return definition.instanceId();
  }

  /** Gives the instance another id, which is announced when the node starts next. */
  public synchronized void instanceId(String id) {
    definition = definition.withInstanceId(id);
  }

  /** Announces that the application closes, so that it gets no more calls. */
  void leave() {
    change(() -> facts.leaving = true);
  }

  /**
   * Sets the operator's status, which has priority over readiness until it is cancelled.
   *
   * @param status UP, OUT_OF_SERVICE, DOWN, or {@link #CANCEL_OVERRIDE}
   * @param through the endpoint or bean with which it is set
   * @throws IllegalArgumentException if it is none of these
   */
  public void override(String status, String through) {
    override(status, through, /* isLasting= */ false);
  }

  /** Does the same with a status that the next process with this instance id is to have too. */
  public void overrideLastingly(String status, String through) {
    override(status, through, /* isLasting= */ true);
  }

  /**
   * Sets the lasting status of the previous process. Only a lasting one replaces it, because a hook
   * may set UP at each start.
   */
  public synchronized void restoreOverride(String status, String through) {
    overrideLastingly(status, through);
    isOverrideRestored = true;
  }

  /** Sets who is told of each status that an operator sets. */
  public void onOverride(OverrideListener listener) {
    overrideListener = listener;
  }

  private synchronized void override(String status, String through, boolean isLasting) {
    if (!isStatus(status)) {
      throw new UnknownStatusException(
          "status must be UP, OUT_OF_SERVICE, DOWN or CANCEL_OVERRIDE, but was '" + status + "'");
    }
    String name = plain(status);
    ServiceStatus wanted = name.equals(CANCEL_OVERRIDE) ? null : ServiceStatus.valueOf(name);
    if (isOverrideRestored && !isLasting && wanted != null) {
      log.warn(
          "The status {} from {} has no effect, because an operator has set {} before this start."
              + " To end that, post the status CANCEL_OVERRIDE",
          wanted,
          through,
          facts.override);
      return;
    }
    isOverrideRestored = false;
    change(() -> {
      facts.override = wanted;
      overriddenThrough = through;
      facts.overrideCause =
          StatusCause.byOperator(through) + "; to end this, post the status CANCEL_OVERRIDE there";
    });
    overrideListener.overridden(wanted, through, isLasting);
  }

  private void overrideFromElsewhere(String status, String origin) {
    String through = StatusCause.plain(origin);
    log.info("An operator has set {} for this instance through {}", status, through);
    overrideLastingly(status, through);
  }

  /** Returns whether the operator's status that is in force was set in this way. */
  public synchronized boolean isOverriddenThrough(String through) {
    return facts.override != null && overriddenThrough.equals(through);
  }

  /** Ends the operator's status if it was set in this way, and returns whether it was. */
  public synchronized boolean cancelOverrideThrough(String through) {
    boolean isMeant = isOverriddenThrough(through);
    if (isMeant) {
      change(() -> facts.override = null);
    }
    return isMeant;
  }

  /** Sets {@code OUT_OF_SERVICE} for Spring Cloud's pause, unless an operator keeps calls away. */
  void pause() {
    change(() -> {
      if (facts.override == null || facts.override == ServiceStatus.UP) {
        facts.override = ServiceStatus.OUT_OF_SERVICE;
        facts.overrideCause = PAUSED;
        overriddenThrough = PAUSED;
      }
    });
  }

  /** Ends a pause. A status that an operator has set since then stays. */
  void resume() {
    cancelOverrideThrough(PAUSED);
  }

  /** Returns whether an operator can set this status. Other registries have further ones. */
  public static boolean isStatus(String status) {
    return OVERRIDES.contains(plain(status));
  }

  /** Returns a status in its usual spelling. */
  public static String plain(String status) {
    return status.toUpperCase(Locale.ROOT).replace('-', '_');
  }

  /** Returns the status that an operator has set; {@code null} if there is none. */
  public synchronized @Nullable ServiceStatus override() {
    return facts.override;
  }

  /** Returns the status that is announced, or would be if the service were announced. */
  public synchronized ServiceStatus status() {
    return facts.status(definition.initialStatus());
  }

  /** Returns why the status is not UP; {@code null} if it is, and in an ordinary start or stop. */
  public synchronized @Nullable String statusCause() {
    return status() == ServiceStatus.UP ? null : facts.cause(isStarting());
  }

  /** Returns whether the service gets no calls only because it still starts. */
  public synchronized boolean isStarting() {
    return isOffered()
        && (announced || (facts.serving && record().hasPort()))
        && !facts.leaving
        && facts.refusal == null
        && facts.override == null
        && status() != ServiceStatus.UP
        && (!facts.hasStarted() || facts.awaitsContainer);
  }

  /** Tells callers what the start waits for, because it takes unusually long. */
  public void startIsLate() {
    change(() -> facts.isLate = true);
  }

  /** Returns the service as it is announced, or would be. */
  public synchronized ServiceRecord record() {
    return record(inherited);
  }

  /** Returns the service as it would be without other registries. */
  public synchronized ServiceRecord recordWithoutInherited() {
    return record(InheritedValues.NONE);
  }

  private ServiceRecord record(InheritedValues values) {
    ServiceDefinition defined = definition.withGrpcPort(grpcPort).with(values);
    Map<String, String> known = new TreeMap<>();
    if (settings.autoMetadata()) {
      known.putAll(
          ManagementMetadata.of(environment, managementPort, defined.scheme(), containerPath));
    }
    known.putAll(values.metadata());
    known.putAll(registered);
    ServiceRecord own = record(defined, known);
    List<String> others = new ArrayList<>(values.addresses());
    others.remove(AddressText.of(own.host(), own.port()));
    if (others.isEmpty()) {
      return own;
    }
    known.put(ServiceRecord.REGISTERED_AT, String.join(",", others));
    return record(defined, known);
  }

  private ServiceRecord record(ServiceDefinition defined, Map<String, String> known) {
    return webPort == null
        ? MainPort.addTo(defined.record(memberHost(), 0, status(), known), environment)
        : defined.record(memberHost(), webPort, status(), known);
  }

  private String memberHost() {
    return WebServerAddress.withoutScope(node.members().self().address().getAddress());
  }

  private synchronized void change(Runnable change) {
    change.run();
    publish();
  }

  private void publish() {
    if (!isOffered) {
      return;
    }
    ServiceRecord wanted = announced ? record() : null;
    wasCallable |= wanted != null && wanted.status() == ServiceStatus.UP;
    Map<String, @Nullable String> changes =
        wanted == null || settings.lane() == null
            ? ServiceRecord.changes(node.state(), wanted, memberHost())
            : LaneState.changes(node.state(), wanted, memberHost(), settings.lane());
    String cause = wanted == null ? null : statusCause();
    if (cause != null && cause.equals(node.state().get(StatusCause.KEY)) && changes.size() == 1) {
      return; // the only change would be to remove the cause
    }
    if (cause == null || !updateWithCause(changes, cause)) {
      if (changes.isEmpty()) {
        return;
      }
      node.update(changes);
    }
    if (wanted != null) {
      if (changes.containsKey("service.status")) {
        notices.statusChanged(wanted, inherited.serviceId() != null);
      }
      notices.metadata(StateBudget.metadataBytes(record(InheritedValues.NONE)));
    }
  }

  /** Returns {@code false} if the state has no room for the cause. The status matters more. */
  private boolean updateWithCause(Map<String, @Nullable String> changes, String cause) {
    Map<String, @Nullable String> all = new TreeMap<>(changes);
    all.put(StatusCause.KEY, cause);
    try {
      node.update(all);
      return true;
    } catch (IllegalArgumentException e) {
      log.debug("The status of the service is announced without its cause", e);
      return false;
    }
  }

  @Override
  public String toString() {
    return Objects.toString(record());
  }
}
