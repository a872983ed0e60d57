package io.gossip.spring.settings.live;

import io.gossip.spring.settings.binding.Inspection;
import java.lang.invoke.VarHandle;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.beans.factory.config.DependencyDescriptor;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Name;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.core.MethodParameter;
import org.springframework.core.ResolvableType;
import org.springframework.util.ReflectionUtils;

/** A property of an object, with the accessors that Spring Boot would use. */
record BeanProperty(
    ConfigurationPropertyName name,
    Object owner,
    @Nullable Method getter,
    @Nullable Method setter,
    @Nullable Field field,
    Inspection inspection)
    implements Place {

  /** Returns the property for the last element of the name; {@code null} if there is none. */
  static @Nullable BeanProperty find(
      Object owner, ConfigurationPropertyName name, Inspection inspection) {
    String element = uniform(name.getLastElement(ConfigurationPropertyName.Form.UNIFORM));
    Field field =
        Stream.concat(Fields.of(owner.getClass()).stream(), Fields.staticOf(owner.getClass()))
            .filter(each -> nameOf(each).equals(element))
            .findFirst()
            .orElse(null);
    String property = field == null ? element : uniform(field.getName());
    Method getter =
        Stream.of("get", "is")
            .flatMap(verb -> methods(owner, verb + property, 0))
            .findFirst()
            .orElse(null);
    Method setter =
        methods(owner, "set" + property, 1)
            .max(
                Comparator.comparing(each ->
                    getter != null && each.getParameterTypes()[0] == getter.getReturnType()))
            .orElse(null);
    return getter == null && setter == null
        ? null
        : new BeanProperty(name, owner, getter, setter, field, inspection);
  }

  @Override
  public Bindable<?> type() {
    Bindable<?> type =
        Bindable.of(
            setter != null
                ? ResolvableType.forMethodParameter(setter, 0, owner.getClass())
                : ResolvableType.forMethodReturnType(
                    Objects.requireNonNull(getter), owner.getClass()));
    return field == null ? type : type.withAnnotations(field.getAnnotations());
  }

  @Override
  public boolean isReadable() {
    return getter != null || field != null;
  }

  /** A collection without a setter is replaced in its field, because others may be iterating it. */
  @Override
  public boolean isWritable() {
    return setter != null
        || (field != null && (get() instanceof Map || get() instanceof Collection));
  }

  @Override
  public @Nullable Object get() {
    if (getter != null) {
      return call(getter);
    }
    return field == null ? null : ReflectionUtils.getField(field, owner);
  }

  @Override
  public void set(@Nullable Object value) {
    if (setter != null && inspection.isUnsafeToRepeat(owner.getClass(), setter)) {
      throw new UnsupportedOperationException(
          "the setter of " + name + " would keep the old value too");
    }
    VarHandle.releaseFence(); // the field need not be volatile
    if (setter != null) {
      call(setter, value);
    } else if (field != null && isWritable() && field.getType().isInstance(value)) {
      ReflectionUtils.setField(field, owner, value);
    } else {
      throw new UnsupportedOperationException(name + " has no setter");
    }
  }

  /**
   * Prefers the field, because a getter may compute its result, and a setter may convert it again.
   */
  @Override
  public @Nullable Object save() {
    Field only = onlyField();
    return only == null ? get() : ReflectionUtils.getField(only, owner);
  }

  @Override
  public void restore(@Nullable Object saved) {
    Field only = onlyField();
    if (only == null) {
      set(saved);
    } else {
      VarHandle.releaseFence();
      ReflectionUtils.setField(only, owner, saved);
    }
  }

  private @Nullable Field onlyField() {
    Field only = setter == null ? null : inspection.onlyWrittenBy(setter);
    return only != null && only.trySetAccessible() ? only : null;
  }

  /** Returns the field or the setter's parameter that Spring fills for {@code @Value}. */
  @Nullable DependencyDescriptor injectionPoint() {
    if (setter != null && setter.isAnnotationPresent(Value.class)) {
      return new DependencyDescriptor(new MethodParameter(setter, 0), true);
    }
    return field != null
            && field.isAnnotationPresent(Value.class)
            && !Modifier.isStatic(field.getModifiers())
        ? new DependencyDescriptor(field, true)
        : null;
  }

  private @Nullable Object call(Method method, @Nullable Object... arguments) {
    ReflectionUtils.makeAccessible(method);
    return ReflectionUtils.invokeMethod(method, owner, arguments);
  }

  private static Stream<Method> methods(Object owner, String name, int parameters) {
    return Arrays.stream(ReflectionUtils.getAllDeclaredMethods(owner.getClass()))
        .filter(
            each -> each.getParameterCount() == parameters && uniform(each.getName()).equals(name))
        .filter(each ->
            (each.getModifiers() & (Modifier.PRIVATE | Modifier.PROTECTED | Modifier.STATIC)) == 0
                && !each.isBridge())
        .filter(each ->
            each.getDeclaringClass() != Object.class && each.getDeclaringClass() != Class.class);
  }

  private static String nameOf(Field field) {
    Name renamed = field.getAnnotation(Name.class);
    return uniform(renamed == null ? field.getName() : renamed.value());
  }

  private static String uniform(String name) {
    return name.replace("-", "").replace("_", "").toLowerCase(Locale.ROOT);
  }
}
