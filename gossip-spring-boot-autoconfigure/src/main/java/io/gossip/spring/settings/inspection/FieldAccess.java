package io.gossip.spring.settings.inspection;

import io.gossip.spring.settings.binding.Getters;
import io.gossip.spring.settings.inspection.MethodCalls.Call;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/** Tells from the byte code what a method does with the fields of its bean. */
final class FieldAccess {

  private static final Pattern ADDS =
      Pattern.compile("java\\.util\\..*(List|Set|Collections?)\\.add(All)?");
  private static final Pattern RENEWS =
      Pattern.compile(
          "java\\.util\\..*\\.(<init>|clear|remove.*|retainAll)|.*\\.(new\\w*(List|Set)|clone)");
  private static final Pattern COMPUTES =
      Pattern.compile(
          "java\\.lang\\.(String|Math|Integer|Long)|java\\.util\\.(Objects|Arrays|\\w*(List|Set|Map))|(java\\.time|kotlin)\\..*|.*\\.(StringUtils|Assert)");

  private static final Pattern KEEPS =
      Pattern.compile("java\\.util\\..*\\.(add|put|compute).*|.*" + MethodCalls.FIELD_WRITE + ".*");
  private static final Pattern LOCKS =
      Pattern.compile(
          "java\\.util\\.concurrent\\..*\\.(lock.*|tryLock|acquire.*|tryAcquire)|.*"
              + MethodCalls.SYNCHRONIZED);

  private FieldAccess() {}

  /** Returns whether a method writes a field or fills a collection. */
  static boolean keepsSomething(Class<?> type, String method) {
    return SideEffects.has(MethodCalls.withInherited(type, method), KEEPS);
  }

  /** Returns whether a method takes a lock. */
  static boolean locks(Class<?> type, String method) {
    return SideEffects.has(MethodCalls.withInherited(type, method), LOCKS);
  }

  /**
   * Returns whether a setter adds to a collection of its bean without emptying it, so that old
   * values would stay.
   */
  static boolean accumulates(Method setter) {
    Class<?> type = ClassUtils.getUserClass(setter.getDeclaringClass());
    Set<Call> calls = MethodCalls.withInherited(type, setter.getName());
    return SideEffects.has(calls, ADDS)
        && !SideEffects.has(calls, RENEWS)
        && calls.stream()
            .filter(Call::isField)
            .map(read -> ReflectionUtils.findField(type, read.method()))
            .anyMatch(field -> field != null && Collection.class.isAssignableFrom(field.getType()));
  }

  /** Returns whether a setter does nothing but to write fields. */
  static boolean onlyStores(Method setter) {
    return MethodCalls.withInherited(setter.getDeclaringClass(), setter.getName()).stream()
        .allMatch(call ->
            call.method().startsWith(MethodCalls.FIELD_WRITE)
                || call.method().equals(MethodCalls.SYNCHRONIZED)
                || call.owner().startsWith("kotlin."));
  }

  /** Returns the field that has all that a setter leaves behind; {@code null} if none has. */
  static @Nullable Field onlyWrittenBy(Method setter) {
    List<String> effects =
        MethodCalls.withInherited(setter.getDeclaringClass(), setter.getName()).stream()
            .filter(call -> !COMPUTES.matcher(call.owner()).matches())
            .map(Call::method)
            .filter(effect -> !effect.equals(MethodCalls.SYNCHRONIZED))
            .distinct()
            .toList();
    return effects.size() == 1 && effects.get(0).startsWith(MethodCalls.FIELD_WRITE)
        ? ReflectionUtils.findField(
            setter.getDeclaringClass(), effects.get(0).substring(MethodCalls.FIELD_WRITE.length()))
        : null;
  }

  /** Returns whether a method of a bean reads one of its fields, or calls the getter. */
  static boolean reads(Class<?> type, Method method, Field field) {
    String property = Getters.propertyOf(field.getName());
    return MethodCalls.withInherited(type, method.getName()).stream()
        .anyMatch(call ->
            call.owner().equals(method.getDeclaringClass().getName())
                && Getters.propertyOf(call.method()).equals(property));
  }
}
