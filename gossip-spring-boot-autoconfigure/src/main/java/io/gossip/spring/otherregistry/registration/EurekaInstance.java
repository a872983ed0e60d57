package io.gossip.spring.otherregistry.registration;

import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.cloud.client.serviceregistry.Registration;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/**
 * The entry that Eureka's client holds for this application. Only {@link #askServer} sends a
 * request. Spring Cloud has no interface for this, and the starter does not depend on Eureka, so it
 * uses reflection.
 */
public final class EurekaInstance {

  static final String REGISTRATION =
      "org.springframework.cloud.netflix.eureka.serviceregistry.EurekaRegistration";
  private static final String HANDLER = "com.netflix.appinfo.HealthCheckHandler";

  private final Registration registration;

  private volatile @Nullable Object client;

  private EurekaInstance(Registration registration) {
    this.registration = registration;
  }

  /** Returns {@code null} if the registration is not Eureka's. */
  static @Nullable EurekaInstance of(Registration registration) {
    for (Class<?> type = registration.getClass(); type != null; type = type.getSuperclass()) {
      if (type.getName().equals(REGISTRATION)) {
        return new EurekaInstance(registration);
      }
    }
    return null;
  }

  /** Returns the status that the client reports to the server. */
  Enum<?> status() {
    return (Enum<?>) get(get(manager(), "getInfo"), "getStatus");
  }

  void setStatus(Enum<?> status) {
    call(manager(), manager().getClass(), "setInstanceStatus", status);
  }

  /** Adds metadata to the entry. The client sends them to the server with its next update. */
  void addMetadata(Map<String, String> metadata) {
    Object manager = manager();
    ReflectionUtils.invokeMethod(
        ClassUtils.getMethod(manager.getClass(), "registerAppMetadata", Map.class),
        manager,
        metadata);
  }

  /** Returns the id of the entry. Code may have changed the one in the client's settings since. */
  @Nullable String id() {
    Object info = get(manager(), "getInfo");
    return (String) call(info, info.getClass(), "getId", null);
  }

  /** Returns the names by which callers look the application up, separated by commas. */
  String virtualHostNames() {
    Object info = get(manager(), "getInfo");
    return call(info, info.getClass(), "getVIPAddress", null) instanceof String names ? names : "";
  }

  /** Returns the status with which the client registers. */
  Enum<?> initialStatus() {
    return (Enum<?>) get(get(registration, "getInstanceConfig"), "getInitialStatus");
  }

  /** Returns the entry that the client has sent to the server, or is about to send. */
  EurekaEntry ownEntry() {
    return entry(get(manager(), "getInfo"));
  }

  /** Returns whether the client fetches the whole registry, and so its own entry. */
  boolean fetchesOwnEntry() {
    Object config = get(client(), "getEurekaClientConfig");
    return (Boolean) get(config, "shouldFetchRegistry")
        && call(config, config.getClass(), "getRegistryRefreshSingleVipAddress", null) == null;
  }

  /** Returns this application's entry in the fetched registry; {@code null} if it has none. */
  @Nullable EurekaEntry fetchedEntry() {
    Object own = get(manager(), "getInfo");
    Object application = find(client(), "getApplication", get(own, "getAppName"));
    Object found =
        application == null ? null : find(application, "getByInstanceId", get(own, "getId"));
    return registered(found);
  }

  Duration fetchInterval() {
    Object config = get(client(), "getEurekaClientConfig");
    return Duration.ofSeconds((Integer) get(config, "getRegistryFetchIntervalSeconds"));
  }

  /** Asks the server for this application's entry; {@code null} if it has none. */
  @Nullable EurekaEntry askServer() {
    Object own = get(manager(), "getInfo");
    Object found = find(client(), "getInstanceInfo", get(own, "getAppName"), get(own, "getId"));
    return registered(found);
  }

  /**
   * An entry that no client has changed comes from a member with {@code gossip.eureka.port}. It
   * only repeats what this application has announced, and would keep it out of service for ever.
   */
  private static @Nullable EurekaEntry registered(@Nullable Object info) {
    EurekaEntry entry = info == null ? null : entry(info);
    return entry == null || entry.changed() == 0 ? null : entry;
  }

  @SuppressWarnings("unchecked") // so InstanceInfo declares its metadata
  private static EurekaEntry entry(Object info) {
    Object metadata = call(info, info.getClass(), "getMetadata", null);
    return new EurekaEntry(
        name(info, "getStatus"),
        name(info, "getOverriddenStatus"),
        call(info, info.getClass(), "getLastDirtyTimestamp", null) instanceof Long time ? time : 0,
        metadata == null ? Map.of() : new HashMap<>((Map<String, String>) metadata));
  }

  private static String name(Object info, String getter) {
    return call(info, info.getClass(), getter, null) instanceof Enum<?> status
        ? status.name()
        : "UNKNOWN";
  }

  /**
   * Returns the client that the registration had when it was first asked. During a refresh, asking
   * again would create the next client too early: it would register, and the old one would then
   * remove that entry.
   */
  Object client() {
    Object known = client;
    if (known == null) {
      known = get(registration, "getEurekaClient");
      client = known;
    }
    return known;
  }

  /** Returns whether the client was shut down, which has removed the entry. */
  boolean hasLeft() {
    if (!status().name().equals("DOWN")) { // as after a refresh, which replaces the client
      return false;
    }
    Field isShutdown =
        ReflectionUtils.findField(client().getClass(), "isShutdown", AtomicBoolean.class);
    return isShutdown != null
        && isShutdown.trySetAccessible()
        && ReflectionUtils.getField(isShutdown, client()) instanceof AtomicBoolean flag
        && flag.get();
  }

  boolean hasHealthCheck() {
    return healthCheck() != null;
  }

  /** Runs the health check, and returns the status that the client would report after it. */
  Enum<?> checkHealth() {
    Enum<?> status = status();
    Object handler = healthCheck();
    if (handler == null) {
      return status;
    }
    Class<?> type = ClassUtils.resolveClassName(HANDLER, registration.getClass().getClassLoader());
    return call(handler, type, "getStatus", status) instanceof Enum<?> result ? result : status;
  }

  private @Nullable Object healthCheck() {
    Object handlers = call(registration, registration.getClass(), "getHealthCheckHandler", null);
    return handlers instanceof ObjectProvider<?> provider ? provider.getIfAvailable() : null;
  }

  private Object manager() {
    return get(registration, "getApplicationInfoManager");
  }

  private static Object get(Object target, String getter) {
    return Objects.requireNonNull(call(target, target.getClass(), getter, null), getter);
  }

  /** Calls a method whose parameters are texts. */
  private static @Nullable Object find(Object target, String name, Object... texts) {
    Class<?>[] types = new Class<?>[texts.length];
    Arrays.fill(types, String.class);
    return ReflectionUtils.invokeMethod(
        ClassUtils.getMethod(target.getClass(), name, types), target, texts);
  }

  private static @Nullable Object call(
      Object target, Class<?> type, String name, @Nullable Enum<?> status) {
    Method method =
        status == null
            ? ClassUtils.getMethod(type, name, new Class<?>[0])
            : ClassUtils.getMethod(type, name, status.getDeclaringClass());
    return ReflectionUtils.invokeMethod(
        ClassUtils.getPubliclyAccessibleMethodIfPossible(method, type),
        target,
        status == null ? new Object[0] : new Object[] {status});
  }
}
