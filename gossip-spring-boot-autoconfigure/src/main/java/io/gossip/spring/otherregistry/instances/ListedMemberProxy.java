package io.gossip.spring.otherregistry.instances;

import io.gossip.spring.discovery.GossipServiceInstance;
import io.gossip.spring.discovery.ListedMember;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Proxy;
import java.net.URI;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.aop.support.AopUtils;
import org.springframework.cglib.core.SpringNamingPolicy;
import org.springframework.cglib.proxy.CallbackFilter;
import org.springframework.cglib.proxy.Enhancer;
import org.springframework.cglib.proxy.Factory;
import org.springframework.cglib.proxy.InvocationHandler;
import org.springframework.cglib.proxy.NoOp;
import org.springframework.cloud.client.DefaultServiceInstance;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.core.NativeDetector;
import org.springframework.objenesis.SpringObjenesis;
import org.springframework.util.ClassUtils;
import org.springframework.util.ConcurrentReferenceHashMap;
import org.springframework.util.ObjectUtils;
import org.springframework.util.StringUtils;

/**
 * Answers the calls to a {@link ListedMember}. Address and metadata are those of the member; the
 * ids and all that the registry's class adds are those of the registry.
 */
final class ListedMemberProxy implements InvocationHandler {

  private static final Logger log = LoggerFactory.getLogger(ListedMemberProxy.class);

  private static final CallbackFilter PUBLIC_METHODS =
      method -> Modifier.isPublic(method.getModifiers()) ? 0 : 1;

  /** With these, load balancers replace an address in the classes of Consul and Nacos. */
  private static final Set<String> SETTERS =
      Set.of(
          "setServiceId",
          "setInstanceId",
          "setHost",
          "setPort",
          "setSecure",
          "setUri",
          "setMetadata");

  private static final SpringObjenesis OBJECTS = new SpringObjenesis();

  /** Spring's {@code ProxyFactory} would look the subclass up anew for each instance. */
  private static final Map<Class<?>, Optional<Class<?>>> SUBCLASSES =
      new ConcurrentReferenceHashMap<>();

  private final GossipServiceInstance member;
  private final ServiceInstance entry;

  /** What the application has set, by property. The entry stays as the registry has listed it. */
  private final Map<String, Object> changes = new ConcurrentHashMap<>();

  private ListedMemberProxy(GossipServiceInstance member, ServiceInstance entry) {
    this.member = member;
    this.entry = entry;
    changes.put("Metadata", Collections.synchronizedMap(new HashMap<>(member.getMetadata())));
  }

  /**
   * Returns the member with the class of its entry, or with the interfaces of a class that cannot
   * be extended. Returns the member itself if these add nothing, and in a native image.
   */
  static ServiceInstance of(GossipServiceInstance member, ServiceInstance entry) {
    Class<?> type = ClassUtils.getUserClass(entry);
    if (type == DefaultServiceInstance.class
        || type.isAnonymousClass()
        || NativeDetector.inNativeImage()) {
      return member;
    }
    ListedMemberProxy handler = new ListedMemberProxy(member, entry);
    Optional<Class<?>> subclass = SUBCLASSES.computeIfAbsent(type, ListedMemberProxy::subclass);
    if (subclass.isPresent()) {
      Factory proxy = (Factory) OBJECTS.newInstance(subclass.get());
      proxy.setCallback(0, handler);
      return (ServiceInstance) proxy;
    }
    Class<?>[] interfaces = ClassUtils.getAllInterfacesForClass(type);
    if (Arrays.stream(interfaces).allMatch(ServiceInstance.class::equals)) {
      return member;
    }
    interfaces = ObjectUtils.addObjectToArray(interfaces, ListedMember.class);
    try {
      return (ServiceInstance)
          Proxy.newProxyInstance(type.getClassLoader(), interfaces, handler::invoke);
    } catch (IllegalArgumentException e) { // a sealed interface, or one of another class loader
      return member;
    }
  }

  private static Optional<Class<?>> subclass(Class<?> type) {
    if (Modifier.isFinal(type.getModifiers())
        || Arrays.stream(type.getMethods()).anyMatch(ListedMemberProxy::needsFields)) {
      return Optional.empty();
    }
    Enhancer enhancer = new Enhancer();
    enhancer.setSuperclass(type);
    enhancer.setInterfaces(new Class<?>[] {ListedMember.class});
    enhancer.setNamingPolicy(SpringNamingPolicy.INSTANCE);
    enhancer.setCallbackTypes(new Class<?>[] {InvocationHandler.class, NoOp.class});
    enhancer.setCallbackFilter(PUBLIC_METHODS);
    try {
      return Optional.of(enhancer.createClass());
    } catch (RuntimeException | LinkageError e) {
      log.debug("Instances of members cannot have the class {}", type.getName(), e);
      return Optional.empty();
    }
  }

  /** A final method would read the fields of the proxy, which are empty. */
  private static boolean needsFields(Method method) {
    return Modifier.isFinal(method.getModifiers()) && method.getDeclaringClass() != Object.class;
  }

  @Override
  public @Nullable Object invoke(Object proxy, Method method, Object @Nullable [] arguments)
      throws Throwable {
    Object[] all = arguments == null ? new Object[0] : arguments;
    if (AopUtils.isEqualsMethod(method)) {
      return all[0] instanceof ListedMember other && member.equals(other.gossipInstance());
    }
    String name = method.getName();
    if (all.length == 1 && all[0] != null && SETTERS.contains(name)) {
      set(name.substring("set".length()), all[0]);
      return null;
    }
    return switch (all.length == 0 ? name : "") {
      case "gossipInstance" -> member;
      case "getServiceId" -> changes.getOrDefault("ServiceId", entry.getServiceId());
      case "getInstanceId" -> changes.getOrDefault("InstanceId", instanceId());
      case "getHost" -> changes.getOrDefault("Host", member.getHost());
      case "getPort" -> changes.getOrDefault("Port", member.getPort());
      case "isSecure" -> isSecure();
      case "getScheme" -> isSecure() ? "https" : "http";
      case "getUri" -> changes.size() == 1 ? unchangedUri() : uri((ServiceInstance) proxy);
      case "getMetadata" -> changes.get("Metadata");
      case "hashCode" -> member.hashCode();
      case "toString" -> member.toString();
      default -> AopUtils.invokeJoinpointUsingReflection(entry, method, all);
    };
  }

  private void set(String property, Object value) {
    if (value instanceof URI uri) {
      boolean isSecure = "https".equals(uri.getScheme());
      int port = uri.getPort() > 0 ? uri.getPort() : isSecure ? 443 : 80;
      changes.putAll(Map.of("Host", uri.getHost(), "Port", port, "Secure", isSecure));
    } else {
      changes.put(property, value);
    }
  }

  /** Applications compare it with the id of their own registration, and sessions name it. */
  private String instanceId() {
    boolean isChosen = !member.getInstanceId().equals(member.instance().member().id().value());
    String listed = entry.getInstanceId();
    return isChosen || listed == null ? member.getInstanceId() : listed;
  }

  private boolean isSecure() {
    return (Boolean) changes.getOrDefault("Secure", member.isSecure());
  }

  /** An entry's URI may say more than its address, as with ZooKeeper's {@code uri-spec}. */
  private URI unchangedUri() {
    URI listed = entry.getUri();
    boolean saysMore =
        listed != null
            && (StringUtils.hasLength(listed.getRawPath())
                || (listed.getPort() > 0
                    && entry.getPort() > 0
                    && listed.getPort() != entry.getPort()));
    return saysMore ? listed : member.getUri();
  }

  private static URI uri(ServiceInstance changed) {
    return URI.create(changed.getScheme() + "://" + changed.getHost() + ":" + changed.getPort());
  }
}
