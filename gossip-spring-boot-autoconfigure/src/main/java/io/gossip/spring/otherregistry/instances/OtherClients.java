package io.gossip.spring.otherregistry.instances;

import io.gossip.spring.discovery.ReactiveRegistry;
import io.gossip.spring.otherregistry.instances.Listing.Selects;
import io.gossip.spring.otherregistry.instances.RegistryClient.Answer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.stream.Stream;
import org.springframework.aop.scope.ScopedObject;
import org.springframework.aop.support.AopUtils;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.discovery.DiscoveryClient;
import org.springframework.cloud.client.discovery.simple.SimpleDiscoveryClient;
import org.springframework.util.ClassUtils;

/**
 * Asks the application's other discovery clients in their order, as Spring Cloud does, but with a
 * limit on the wait. Thread-safe.
 */
public final class OtherClients {

  /** The packages of the clients that come with registries. */
  private static final List<String> LIBRARIES =
      List.of("org.springframework.cloud.", "com.alibaba.cloud.");

  /**
   * With {@code WebClient}, Spring Cloud's load balancer asks the reactive twins of these clients.
   */
  private static final boolean HAVE_REACTIVE_TWINS =
      ClassUtils.isPresent(
          "org.springframework.web.reactive.function.client.WebClient",
          OtherClients.class.getClassLoader());

  private final BeanLocks locks;
  private final Runnable afterLateNews;
  private final int clusterOrder;
  private final Map<DiscoveryClient, RegistryClient> clients = new ConcurrentHashMap<>();

  /**
   * Creates it without asking.
   *
   * @param afterLateNews runs when an answer differs from the one that a caller got in its place
   * @param clusterOrder the order of the cluster's own client
   */
  public OtherClients(BeanLocks locks, Runnable afterLateNews, int clusterOrder) {
    this.afterLateNews = afterLateNews;
    this.clusterOrder = clusterOrder;
    this.locks = locks;
  }

  /** Returns whether a client answers from the properties, and so at once. */
  public static boolean isStaticList(DiscoveryClient client) {
    return client instanceof SimpleDiscoveryClient
        || (client instanceof ReactiveRegistry reactive && reactive.isStaticList());
  }

  /** Returns whether a blocking or reactive client is not one of Spring Cloud's. */
  public static boolean isOwn(Object client) {
    return LIBRARIES.stream().noneMatch(className(client)::startsWith);
  }

  /** Returns whether one of these clients is that of a registry such as "eureka" or "consul". */
  public static boolean hasClientOf(List<DiscoveryClient> clients, String registry) {
    return clients.stream()
        .anyMatch(each -> !isOwn(each) && className(each).contains("." + registry + "."));
  }

  /**
   * Returns whether Spring Cloud alone would get a client's answer in the thread that asks.
   * Reactive clients change the thread unless they read from memory, as Eureka's does.
   */
  public static boolean answersInCallersThread(DiscoveryClient client) {
    boolean isReactive =
        client instanceof ReactiveRegistry || (HAVE_REACTIVE_TWINS && !isOwn(client));
    return !isReactive || isStaticList(client) || hasClientOf(List.of(client), "eureka");
  }

  /** Returns whether the application has extended a registry's client, or put an aspect on it. */
  private static boolean isAdapted(DiscoveryClient client) {
    if (isStaticList(client)) {
      return false;
    }
    Object target = client instanceof ReactiveRegistry reactive ? reactive.client() : client;
    if (!isOwn(client)) {
      return AopUtils.isAopProxy(target) && !(target instanceof ScopedObject);
    }
    return Stream.<Class<?>>iterate(
            AopUtils.getTargetClass(target), Objects::nonNull, Class::getSuperclass)
        .anyMatch(type -> LIBRARIES.stream().anyMatch(type.getName()::startsWith));
  }

  private static String className(Object client) {
    Object target = client instanceof ReactiveRegistry reactive ? reactive.client() : client;
    return ClassUtils.getUserClass(target).getName();
  }

  /**
   * Asks for the instances of a service. A client that hangs or fails gives its last answer.
   *
   * @param hasOthers whether the caller has instances from elsewhere, and so waits only briefly
   * @param failures gets the failures of the clients
   */
  Listing instances(
      List<DiscoveryClient> asked,
      String serviceId,
      boolean hasOthers,
      List<RuntimeException> failures) {
    return first(asked, serviceId, each -> values(each.instances(serviceId, hasOthers), failures));
  }

  /** Returns the same from the last answers, without asking. */
  Listing lastInstances(List<DiscoveryClient> asked, String serviceId) {
    return first(asked, serviceId, each -> each.lastInstances(serviceId));
  }

  /** Asks all of these clients for the names of their services, as {@link #instances} does. */
  List<String> services(
      List<DiscoveryClient> asked, boolean hasOthers, List<RuntimeException> failures) {
    List<String> names = new ArrayList<>();
    for (DiscoveryClient each : asked) {
      names.addAll(
          isStaticList(each)
              ? each.getServices()
              : values(client(each).services(hasOthers || !names.isEmpty()), failures));
    }
    return names;
  }

  /** Returns the last answers for all services that were asked for within this time. */
  Stream<ServiceInstance> instancesAskedWithin(Duration time) {
    return clients.values().stream().flatMap(each -> each.instancesAskedWithin(time).stream());
  }

  /** A request that waits for the start's lock may hold another one, which the start needs. */
  boolean canAskInBackground() {
    return !locks.areHeldByStart();
  }

  void createInStart() {
    locks.createClientInStart();
  }

  void close() {
    clients.values().forEach(RegistryClient::close);
  }

  private Listing first(
      List<DiscoveryClient> asked,
      String serviceId,
      Function<RegistryClient, List<ServiceInstance>> read) {
    int registries = 0;
    int recent = 0;
    for (DiscoveryClient each : asked) {
      List<ServiceInstance> found;
      if (isStaticList(each)) {
        found = List.copyOf(each.getInstances(serviceId));
      } else {
        found = read.apply(client(each));
        registries++;
        recent += client(each).hasRecentAnswer(serviceId) ? 1 : 0;
      }
      if (!found.isEmpty()) {
        return new Listing(found, selects(each), recent > 0 && recent == registries);
      }
    }
    boolean mayBeFiltered = asked.stream().anyMatch(OtherClients::isAdapted);
    return new Listing(
        List.of(),
        mayBeFiltered ? Selects.REGISTERED_MEMBERS : Selects.NO_MEMBER,
        recent > 0 && recent == registries);
  }

  private Selects selects(DiscoveryClient client) {
    if (!isStaticList(client) && !isOwn(client)) {
      return isAdapted(client) ? Selects.REGISTERED_MEMBERS : Selects.NO_MEMBER;
    }
    return client.getOrder() < clusterOrder ? Selects.ALL_MEMBERS : Selects.REGISTERED_MEMBERS;
  }

  private static <T> List<T> values(Answer<T> answer, List<RuntimeException> failures) {
    if (answer.failure() != null) {
      failures.add(answer.failure());
    }
    return answer.values();
  }

  private RegistryClient client(DiscoveryClient registry) {
    return clients.computeIfAbsent(
        registry, key -> new RegistryClient(key, locks, afterLateNews, System::nanoTime));
  }
}
