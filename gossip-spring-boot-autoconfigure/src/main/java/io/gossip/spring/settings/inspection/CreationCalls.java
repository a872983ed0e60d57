package io.gossip.spring.settings.inspection;

import static io.gossip.spring.settings.binding.Getters.propertyOf;

import io.gossip.spring.settings.binding.Getters;
import io.gossip.spring.settings.binding.Origins;
import io.gossip.spring.settings.inspection.MethodCalls.Call;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.aop.scope.ScopedProxyUtils;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/**
 * Finds the beans that call a getter in one phase of the start, and so probably keep its result. It
 * reads the byte code of the methods that Spring calls then, and of what these call in their own
 * class and in the constructors and static methods of their project. Thread-safe.
 */
final class CreationCalls {

  private static final Set<String> NO_READERS = Set.of(MethodCalls.CONSTRUCTOR, "toString");

  private final ConfigurableListableBeanFactory factory;
  private final StartPhase phase;
  private final Map<String, Set<Call>> byBean = new ConcurrentHashMap<>();
  private final Map<Call, Set<Call>> inProperties = new ConcurrentHashMap<>();

  CreationCalls(ConfigurableListableBeanFactory factory, StartPhase phase) {
    this.phase = phase;
    this.factory = factory;
  }

  /**
   * Returns the callers among the singletons that depend on a bean, or whose configuration class
   * does.
   */
  List<String> callers(String bean, Method getter) {
    return callers(bean, call -> isOf(call, getter));
  }

  /** Returns those that read a field of a scoped bean, or call one of its getters. */
  List<String> readersOfScoped(String target) {
    Class<?> type = factory.getType(target, false);
    if (type == null || !ScopedProxyUtils.isScopedTarget(target)) {
      return List.of();
    }
    String owner = ClassUtils.getUserClass(type).getName();
    Set<String> getters =
        Stream.of(ReflectionUtils.getAllDeclaredMethods(type))
            .filter(each -> each.getParameterCount() == 0 && each.getReturnType() != void.class)
            .map(Method::getName)
            .filter(name -> !NO_READERS.contains(name))
            .collect(Collectors.toSet());
    Predicate<Call> isRead =
        call ->
            call.owner().equals(owner)
                && (call.isField()
                    || getters.contains(call.method())
                    || Getters.VERB.matcher(call.method()).find());
    return Stream.of(target, ScopedProxyUtils.getOriginalBeanName(target))
        .flatMap(name -> callers(name, isRead).stream())
        .filter(name -> !name.equals(ScopedProxyUtils.getOriginalBeanName(target)))
        .toList();
  }

  List<String> callers(String bean, Predicate<Call> isRead) {
    return Stream.of(factory.getDependentBeans(bean))
        .flatMap(each -> Stream.concat(Stream.of(each), Stream.of(factory.getDependentBeans(each))))
        .distinct()
        .filter(each -> factory.containsSingleton(each) && factory.containsBeanDefinition(each))
        .filter(each -> byBean.computeIfAbsent(each, this::callsOf).stream().anyMatch(isRead))
        .toList();
  }

  /**
   * The field counts too, and another method of the getter's class if it reads the same property.
   */
  private boolean isOf(Call call, Method getter) {
    ClassLoader loader = factory.getBeanClassLoader();
    Class<?> owner = getter.getDeclaringClass();
    if (!ClassUtils.isPresent(call.owner(), loader)
        || !owner.isAssignableFrom(call.ownerIn(loader))
        || NO_READERS.contains(call.method())) {
      return false;
    }
    return call.method().equals(getter.getName())
        || (call.isField() && propertyOf(call.method()).equals(propertyOf(getter.getName())))
        || inProperties
            .computeIfAbsent(
                new Call(owner.getName(), call.method()),
                any -> MethodCalls.from(owner, call.method()))
            .stream()
            .anyMatch(inner ->
                inner.owner().equals(owner.getName())
                    && propertyOf(inner.method()).equals(propertyOf(getter.getName())));
  }

  private Set<Call> callsOf(String bean) {
    Object instance = factory.getSingleton(bean);
    Class<?> type =
        instance == null
            ? Object.class
            : ClassUtils.getUserClass(AopProxyUtils.ultimateTargetClass(instance));
    Set<String> methods = phase.methodsOf(type);
    Set<Call> calls = new HashSet<>();
    if (factory.getMergedBeanDefinition(bean) instanceof RootBeanDefinition root
        && root.getResolvedFactoryMethod() != null) {
      Method maker = root.getResolvedFactoryMethod();
      if (phase == StartPhase.CREATION) {
        addCalls(calls, maker.getDeclaringClass(), maker.getName());
      }
      if (ClassUtils.isLambdaClass(type)) {
        methods.forEach(method ->
            addCalls(
                calls, maker.getDeclaringClass(), MethodCalls.lambdas(maker.getName(), method)));
      }
    }
    if (phase == StartPhase.CREATION) {
      addCalls(calls, type, MethodCalls.CREATION);
    }
    methods.forEach(method -> addCalls(calls, type, method));
    return calls;
  }

  private void addCalls(Set<Call> calls, Class<?> type, String method) {
    for (Call call : MethodCalls.withInherited(type, method)) {
      Class<?> helper = calls.add(call) ? helperOf(call, type) : null;
      if (helper != null) {
        addCalls(calls, helper, call.method());
      }
    }
  }

  /** Returns the class of a constructor or static method that belongs to the application. */
  private static @Nullable Class<?> helperOf(Call call, Class<?> caller) {
    if (call.isField()
        || call.owner().equals(caller.getName())
        || call.owner().startsWith("org.springframework.")
        || !Origins.areOfOneProject(call.owner(), caller.getName())) {
      return null;
    }
    try {
      Class<?> owner = ClassUtils.forName(call.owner(), caller.getClassLoader());
      return call.method().equals(MethodCalls.CONSTRUCTOR)
              || Stream.of(owner.getDeclaredMethods())
                  .anyMatch(each ->
                      each.getName().equals(call.method())
                          && Modifier.isStatic(each.getModifiers()))
          ? owner
          : null;
    } catch (ClassNotFoundException | LinkageError e) {
      return null; // it needs a library that is missing, so it has not run
    }
  }
}
