package io.gossip.spring.settings.inspection;

import io.gossip.spring.settings.binding.Origins;
import io.gossip.spring.settings.inspection.MethodCalls.Call;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.List;
import java.util.Set;
import java.util.Timer;
import java.util.concurrent.Executor;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.springframework.context.Lifecycle;
import org.springframework.scheduling.TaskScheduler;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/**
 * Finds code of a bean whose effect lasts. It must not run on a copy, nor be left out for a new
 * instance.
 */
final class SideEffects {

  private static final Pattern STARTS =
      Pattern.compile("start.*|prestart.*|execute|submit|schedule.*|initialize");
  private static final Pattern OF_THE_JDK =
      Pattern.compile(
          "java\\..*(Timer\\.<init>|Socket\\.<init>|File(OutputStream|Writer)\\.<init>|addShutdownHook|newWatchService|runAsync)");

  private static final Pattern FILLS =
      Pattern.compile(
          "(put|add|set|register|subscribe|start)(\\p{Lu}.*)?|" + MethodCalls.FIELD_WRITE + ".*");

  private static final Pattern SCHEDULES =
      Pattern.compile(
          ".*((TaskScheduler|Timer)\\.schedule|Thread\\.start|\\.schedule(AtFixedRate|WithFixedDelay))");
  private static final Pattern CANCELS =
      Pattern.compile(".*\\.(cancel|shutdown.*)|java\\.lang\\.Thread\\.join");
  private static final Pattern SUBSCRIBES =
      Pattern.compile(
          ".*\\.(subscribe\\w*|(add|register)\\w*(Listener|Observer|Subscriber))|.*EventBus\\.register");

  private static final Pattern APPENDS =
      Pattern.compile("java\\.util\\..*(List|Set|Collection)\\.add");

  private SideEffects() {}

  /** Returns whether a constructor starts or opens something, or writes a static field. */
  static boolean inConstructor(Class<?> type) {
    return isLasting(type, MethodCalls.withInherited(type, MethodCalls.CONSTRUCTOR));
  }

  /**
   * Returns the same for the setters. A pool is exempt: it starts with its first use, not with its
   * usual setters.
   */
  static boolean inSetters(Class<?> type) {
    String[] setters =
        Stream.of(ReflectionUtils.getAllDeclaredMethods(type))
            .map(Method::getName)
            .filter(name -> name.startsWith("set"))
            .toArray(String[]::new);
    return !AutoCloseable.class.isAssignableFrom(type)
        && isLasting(type, MethodCalls.withInherited(type, setters));
  }

  /**
   * Returns whether a method starts or opens something. It may publish what it derives in static
   * fields.
   */
  static boolean inInitMethod(Class<?> type, Method method) {
    return startsSomething(type, MethodCalls.withInherited(type, method.getName()));
  }

  /** Returns whether a bean fills or starts something as a runner, or at an event of the start. */
  static boolean inLaunch(Class<?> type) {
    Set<String> methods = StartPhase.LAUNCH.methodsOf(type);
    if (Lifecycle.class.isAssignableFrom(type)) {
      methods.remove("start"); // a new instance is started
    }
    Set<Call> calls = MethodCalls.withInherited(type, methods.toArray(String[]::new));
    return isLasting(type, calls)
        || calls.stream()
            .anyMatch(call -> !call.isField() && FILLS.matcher(call.method()).matches());
  }

  /** Returns whether each new instance starts one more job or thread. */
  static boolean schedulesWhenCreated(Class<?> type) {
    Set<Call> calls = MethodCalls.withInherited(type, MethodCalls.CREATION, "afterPropertiesSet");
    return has(calls, SCHEDULES) && !has(calls, CANCELS);
  }

  /** Returns whether each new instance adds one more listener to one of these objects. */
  static boolean subscribesWhenCreated(Class<?> type, List<Class<?>> publishers) {
    ClassLoader loader = type.getClassLoader();
    return MethodCalls.withInherited(type, MethodCalls.CREATION, "afterPropertiesSet").stream()
        .filter(call -> has(Set.of(call), SUBSCRIBES) && ClassUtils.isPresent(call.owner(), loader))
        .map(call -> call.ownerIn(loader))
        .anyMatch(owner -> publishers.stream().anyMatch(owner::isAssignableFrom));
  }

  /**
   * Returns whether each new instance hands itself to a static method of its project that adds to a
   * collection.
   */
  static boolean joinsStaticListWhenCreated(Class<?> type) {
    ClassLoader loader = type.getClassLoader();
    return MethodCalls.withInherited(type, MethodCalls.CREATION, "afterPropertiesSet").stream()
        .filter(call -> !call.isField() && FILLS.matcher(call.method()).matches())
        .filter(call ->
            Origins.areOfOneProject(call.owner(), type.getName())
                && ClassUtils.isPresent(call.owner(), loader))
        .flatMap(call ->
            Stream.of(call.ownerIn(loader).getDeclaredMethods())
                .filter(method -> method.getName().equals(call.method())))
        .filter(method ->
            Modifier.isStatic(method.getModifiers()) && method.getReturnType() == void.class)
        .filter(method ->
            Stream.of(method.getParameterTypes())
                .anyMatch(each -> each != Object.class && each.isAssignableFrom(type)))
        .anyMatch(
            method -> has(MethodCalls.from(method.getDeclaringClass(), method.getName()), APPENDS));
  }

  static boolean has(Set<Call> calls, Pattern method) {
    return calls.stream()
        .anyMatch(call ->
            !call.isField() && method.matcher(call.owner() + "." + call.method()).matches());
  }

  private static boolean isLasting(Class<?> type, Set<Call> calls) {
    return calls.stream().anyMatch(call -> call.method().equals(MethodCalls.STATIC_WRITE))
        || startsSomething(type, calls);
  }

  private static boolean startsSomething(Class<?> type, Set<Call> calls) {
    return calls.stream().anyMatch(call -> !call.isField() && starts(type, call));
  }

  private static boolean starts(Class<?> type, Call call) {
    if (OF_THE_JDK.matcher(call.owner() + "." + call.method()).matches()) {
      return true;
    }
    boolean isConstructor = call.method().equals(MethodCalls.CONSTRUCTOR);
    if (!(isConstructor || STARTS.matcher(call.method()).matches())
        || !ClassUtils.isPresent(call.owner(), type.getClassLoader())) {
      return false;
    }
    Class<?> owner = call.ownerIn(type.getClassLoader());
    if (isConstructor) { // such as that of a client or a pool
      return AutoCloseable.class.isAssignableFrom(owner)
          && !call.owner().startsWith("java.")
          && !AutoCloseable.class.isAssignableFrom(type);
    }
    return Stream.of(
            Thread.class, Timer.class, Executor.class, TaskScheduler.class, Lifecycle.class)
        .anyMatch(each -> each.isAssignableFrom(owner));
  }
}
