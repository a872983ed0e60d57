package io.gossip.compatibility;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.reflect.Field;
import java.lang.reflect.GenericArrayType;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.lang.reflect.WildcardType;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.jar.JarFile;
import java.util.regex.Pattern;

/**
 * The public API of a released version: the types that applications may use. These are the types of
 * {@link #ENTRIES} and all types that a program can reach from them: the types of fields,
 * parameters, results and exceptions, supertypes and nested types. Everything else may change at
 * any time.
 */
final class PublicApi {

  /**
   * The types from which programs start; {@code *} stands for any simple name. The test of the page
   * notices if a new one is missing.
   */
  private static final List<String> ENTRIES =
      List.of(
          "io.gossip.*",
          "io.gossip.spring.*",
          "io.gossip.spring.event.*Event",
          "io.gossip.spring.diagnostics.*Exception",
          "io.gossip.spring.autoconfigure.*AutoConfiguration", // named to exclude them
          // Beans, and objects that Spring Cloud returns.
          "io.gossip.spring.service.GossipServices",
          "io.gossip.spring.keys.GossipKeys",
          "io.gossip.spring.discovery.GossipDiscoveryClient",
          "io.gossip.spring.discovery.GossipReactiveDiscoveryClient",
          "io.gossip.spring.discovery.GossipServiceInstance",
          "io.gossip.spring.loadbalancer.GossipServiceInstanceListSupplier",
          "io.gossip.spring.registry.GossipRegistration",
          "io.gossip.spring.registry.GossipServiceRegistry",
          // The add-ons.
          "io.gossip.spring.message.ClusterMessage",
          "io.gossip.spring.message.ClusterMessages",
          "io.gossip.spring.message.MessagesMissedEvent",
          "io.gossip.message.MessageRefusedException",
          "io.gossip.spring.bus.BusEventRefusedException",
          "io.gossip.spring.settings.ClusterSettings",
          "io.gossip.spring.settings.*Event",
          "io.gossip.setting.SettingRefusedException",
          "io.gossip.spring.flag.GossipFlagProvider",
          "io.gossip.spring.number.ClusterNumbers",
          "io.gossip.spring.revocation.ClusterRevocations",
          "io.gossip.revocation.RevocationSource",
          "io.gossip.spring.test.*",
          "io.gossip.spring.owner.CallKey",
          "io.gossip.spring.owner.KeyOwners",
          "io.gossip.spring.owner.OwnershipChangedEvent");

  /**
   * The types of messages on the network: nodes have to understand them, programs never see one.
   */
  private static final Pattern INTERNAL =
      Pattern.compile("io\\.gossip\\.wire\\.(?!MessageType$).*");

  /**
   * Settings that Spring creates from properties: only the names of the properties are promised.
   */
  private static final Pattern MADE_BY_SPRING =
      Pattern.compile("io\\.gossip\\.spring\\.Gossip\\w*Properties.*");

  /**
   * Records that may gain components, because programs read their components by name. All other
   * records may not: a record pattern in Java names the components by position.
   */
  private static final Pattern MAY_GROW =
      Pattern.compile(
          MADE_BY_SPRING + "|io\\.gossip\\.(NodeReport|swim\\.SwimReport.*|swim\\.SwimConfig)");

  /**
   * Enumerations that programs use for decisions, and that may not gain constants. Others, such as
   * those of counters, may.
   */
  private static final Set<String> COMPLETE =
      Set.of(
          "io.gossip.membership.MemberStatus",
          "io.gossip.spring.service.ServiceStatus",
          "io.gossip.swim.SwimReport$Phase");

  private static final Pattern OUR_TYPE = Pattern.compile("L(io/gossip/[^;]+);");

  private final Set<String> all = new TreeSet<>();
  private final Map<String, Class<?>> types = new TreeMap<>();
  private final List<String> absentEntries = new ArrayList<>();
  private final Deque<Class<?>> unread = new ArrayDeque<>();

  /** Reads the public API from the jars of a released version. */
  PublicApi(ClassLoader released, List<Path> jars) {
    for (Path jar : jars) {
      all.addAll(classes(jar));
    }
    for (String entry : ENTRIES) {
      Pattern names = Pattern.compile(entry.replace(".", "\\.").replace("*", "\\w*"));
      List<String> found = all.stream().filter(names.asMatchPredicate()).toList();
      found.forEach(name -> add(load(released, name)));
      if (found.isEmpty()) {
        absentEntries.add(entry);
      }
    }
    while (!unread.isEmpty()) {
      read(unread.remove());
    }
  }

  /** Returns the types of the public API by their binary names. */
  Map<String, Class<?>> types() {
    return types;
  }

  /** Returns the entries for which this version has no type. */
  List<String> absentEntries() {
    return absentEntries;
  }

  /** Returns whether a record may gain components. */
  static boolean mayGrow(String record) {
    return MAY_GROW.matcher(record).matches();
  }

  /** Returns whether an enumeration has all the constants that it will ever have. */
  static boolean isComplete(String enumeration) {
    return COMPLETE.contains(enumeration);
  }

  /**
   * Whether only the library itself can call a method or constructor of these types.
   *
   * @param descriptor its parameters and what it returns, as in a class file
   */
  boolean isInternal(String type, String method, String descriptor) {
    if (method.equals("<init>") && MADE_BY_SPRING.matcher(type).matches()) {
      return true;
    }
    return OUR_TYPE
        .matcher(descriptor)
        .results()
        .map(mentioned -> mentioned.group(1).replace('/', '.'))
        .anyMatch(name -> all.contains(name) && !types.containsKey(name));
  }

  private static List<String> classes(Path jar) {
    try (JarFile file = new JarFile(jar.toFile())) {
      return file.stream()
          .map(entry -> entry.getName().replace('/', '.'))
          .filter(name -> name.endsWith(".class") && !name.endsWith("package-info.class"))
          .map(name -> name.substring(0, name.length() - ".class".length()))
          .toList();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static Class<?> load(ClassLoader loader, String name) {
    try {
      return Class.forName(name, false, loader);
    } catch (ClassNotFoundException e) {
      throw new IllegalStateException(e);
    }
  }

  private void read(Class<?> type) {
    add(type.getGenericSuperclass());
    add(type.getGenericInterfaces());
    add(type.getDeclaredClasses());
    for (Method method : type.getDeclaredMethods()) {
      if (isVisible(method.getModifiers()) && !method.isSynthetic()) {
        add(method.getGenericReturnType());
        add(method.getGenericParameterTypes());
        add(method.getGenericExceptionTypes());
      }
    }
    for (Field field : type.getDeclaredFields()) {
      if (isVisible(field.getModifiers())) {
        add(field.getGenericType());
      }
    }
  }

  private void add(Type... mentioned) {
    for (Type type : mentioned) {
      if (type instanceof ParameterizedType generic) {
        add(generic.getRawType());
        add(generic.getActualTypeArguments());
      } else if (type instanceof WildcardType wildcard) {
        add(wildcard.getUpperBounds());
        add(wildcard.getLowerBounds());
      } else if (type instanceof GenericArrayType array) {
        add(array.getGenericComponentType());
      } else if (type instanceof Class<?> plain) {
        add(plain);
      }
    }
  }

  private void add(Class<?> type) {
    if (type.isArray()) {
      add(type.getComponentType());
    } else if (isOurs(type)
        && !INTERNAL.matcher(type.getName()).matches()
        && isVisible(type)
        && types.putIfAbsent(type.getName(), type) == null) {
      unread.add(type);
    }
  }

  private static boolean isOurs(Class<?> type) {
    return type.getName().startsWith("io.gossip.");
  }

  private static boolean isVisible(Class<?> type) {
    Class<?> outer = type.getDeclaringClass();
    return isVisible(type.getModifiers()) && (outer == null || isVisible(outer));
  }

  private static boolean isVisible(int modifiers) {
    return Modifier.isPublic(modifiers) || Modifier.isProtected(modifiers);
  }
}
