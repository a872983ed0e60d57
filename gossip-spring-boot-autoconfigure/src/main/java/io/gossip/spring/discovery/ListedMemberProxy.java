package io.gossip.spring.discovery;

import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Proxy;
import java.util.Arrays;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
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

/**
 * Answers the calls to a {@link ListedMember}. Instance id, address and metadata are those of the
 * member; the service id and all that the registry's class adds are those of the registry.
 */
final class ListedMemberProxy implements InvocationHandler {

  private static final Logger log = LoggerFactory.getLogger(ListedMemberProxy.class);

  private static final CallbackFilter PUBLIC_METHODS =
      method -> Modifier.isPublic(method.getModifiers()) ? 0 : 1;

  private static final SpringObjenesis OBJECTS = new SpringObjenesis();

  /** Spring's {@code ProxyFactory} would look the subclass up anew for each instance. */
  private static final Map<Class<?>, Optional<Class<?>>> SUBCLASSES =
      new ConcurrentReferenceHashMap<>();

  private final GossipServiceInstance member;
  private final ServiceInstance entry;

  /** Can be changed, as the metadata of the registries' classes can. */
  private final Map<String, String> metadata;

  private ListedMemberProxy(GossipServiceInstance member, ServiceInstance entry) {
    this.member = member;
    this.entry = entry;
    this.metadata = Collections.synchronizedMap(new TreeMap<>(member.getMetadata()));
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
    return switch (all.length == 0 ? method.getName() : "") {
      case "gossipInstance" -> member;
      case "getInstanceId" -> member.getInstanceId();
      case "getHost" -> member.getHost();
      case "getPort" -> member.getPort();
      case "isSecure" -> member.isSecure();
      case "getScheme" -> member.getScheme();
      case "getUri" -> member.getUri();
      case "getMetadata" -> metadata;
      case "hashCode" -> member.hashCode();
      case "toString" -> member.toString();
      default -> AopUtils.invokeJoinpointUsingReflection(entry, method, all);
    };
  }
}
