package io.gossip.spring.settings.binding;

import io.gossip.spring.support.beans.PropertyView;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.AbstractBindHandler;
import org.springframework.boot.context.properties.bind.BindContext;
import org.springframework.boot.context.properties.bind.BindException;
import org.springframework.boot.context.properties.bind.BindHandler;
import org.springframework.boot.context.properties.bind.BindMethod;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.handler.IgnoreErrorsBindHandler;
import org.springframework.boot.context.properties.source.ConfigurationProperty;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.core.annotation.MergedAnnotation;
import org.springframework.util.function.SingletonSupplier;
import org.springframework.validation.Validator;
import org.springframework.validation.annotation.Validated;

/** A class that the properties below a prefix are bound to: that of a handle or of a bean. */
public final class BindTarget {

  /** A new object, and the properties that have gone into it. */
  public record Bound(Object value, Set<ConfigurationPropertyName> properties) {}

  private final ObjectBinder binder;
  private final ConfigurationPropertyName prefix;
  private final Bindable<?> bindable;
  private final ConfigurationProperties annotation;
  private final boolean isValidated;

  /** The properties directly below the prefix; none if the class takes any. */
  private final Supplier<Set<ConfigurationPropertyName>> parts =
      SingletonSupplier.of(this::findParts);

  /**
   * Describes a class.
   *
   * @param bindable has a bind method only for a bean
   */
  BindTarget(
      ObjectBinder binder,
      ConfigurationPropertyName prefix,
      Bindable<?> bindable,
      ConfigurationProperties annotation,
      boolean isValidated) {
    this.binder = binder;
    this.prefix = prefix;
    this.bindable = bindable;
    this.annotation = annotation;
    this.isValidated = isValidated;
  }

  /** Describes the objects of a handle. */
  public static BindTarget ofHandle(
      ObjectBinder binder, ConfigurationPropertyName prefix, Class<?> type) {
    BindTarget target =
        new BindTarget(
            binder,
            prefix,
            Bindable.of(type),
            Objects.requireNonNullElseGet(
                AnnotatedElementUtils.findMergedAnnotation(type, ConfigurationProperties.class),
                () -> MergedAnnotation.of(ConfigurationProperties.class, Map.of()).synthesize()),
            AnnotatedElementUtils.hasAnnotation(type, Validated.class));
    var _ = target.parts.get(); // may create converter beans, which must not happen under a lock
    return target;
  }

  public ConfigurationPropertyName prefix() {
    return prefix;
  }

  /** Returns whether an object gets all its values through its constructor. */
  public boolean isImmutable() {
    return bindable.getBindMethod() == BindMethod.VALUE_OBJECT;
  }

  /** Returns whether the class has a place for a property, or for the part that it lies in. */
  public boolean covers(ConfigurationPropertyName property) {
    return prefix.equals(property)
        || (prefix.isAncestorOf(property)
            && (parts.get().isEmpty()
                || parts.get().contains(property.chop(prefix.getNumberOfElements() + 1))));
  }

  /** Binds and validates a new object as Spring Boot does, or throws a {@link BindException}. */
  public Bound bind(PropertyView view) {
    return bind(
        view,
        handler ->
            annotation.ignoreInvalidFields() ? new IgnoreErrorsBindHandler(handler) : handler);
  }

  /** Like {@link #bind}, but it also fails where a setting would be ignored or would do damage. */
  public Bound bindStrictly(PropertyView view) {
    return bind(
        view,
        handler ->
            new ElementsFromCode(
                new DoubledEntries(new IgnoredValues(handler), binder.conversion())));
  }

  /**
   * Returns why the class does not take some changed keys, for those that are to blame.
   *
   * @param changes the properties of this class that change with each key
   * @param before the properties without the changes
   */
  public Map<String, String> refusals(
      PropertyView view,
      Map<String, List<ConfigurationPropertyName>> changes,
      Supplier<PropertyView> before) {
    BindFault fault = faultIn(view);
    if (fault == null || (isBean() && fault.lacksConverter())) { // the bean may get one later
      return Map.of();
    }
    List<String> blamed =
        changes.keySet().stream()
            .filter(key -> changes.getOrDefault(key, List.of()).stream().anyMatch(fault::isAt))
            .toList();
    // The real bean may get values from code that a new object lacks.
    boolean mayFailAnyway = isBean() || annotation.ignoreInvalidFields();
    if (blamed.isEmpty() && mayFailAnyway && faultIn(before.get()) != null) {
      return Map.of();
    }
    Map<String, String> reasons = new TreeMap<>();
    for (String key : blamed.isEmpty() ? changes.keySet() : blamed) {
      reasons.put(key, fault.reason(key, view.find(SettingKeys.parse(key)) == null));
    }
    return Collections.unmodifiableMap(reasons);
  }

  @Override
  public String toString() {
    return bindable.getType().toClass().getSimpleName() + " of " + prefix;
  }

  private boolean isBean() {
    return bindable.getBindMethod() != null;
  }

  private @Nullable BindFault faultIn(PropertyView view) {
    try {
      bindStrictly(view);
      return null;
    } catch (BindException e) {
      return new BindFault(e, prefix, bindable.getType().toClass());
    }
  }

  private Bound bind(PropertyView view, UnaryOperator<BindHandler> checks) {
    Bound bound = bind(view, checks.apply(binder.validation(annotation, isValidated, null)));
    return bound.value instanceof Validator own
        ? bind(view, checks.apply(binder.validation(annotation, isValidated, own)))
        : bound;
  }

  private Bound bind(PropertyView view, BindHandler handler) {
    Set<ConfigurationPropertyName> properties = new HashSet<>();
    BindHandler noting =
        new AbstractBindHandler(binder.advised(handler)) {
          @Override
          public void onFinish(
              ConfigurationPropertyName name,
              Bindable<?> target,
              BindContext context,
              @Nullable Object result)
              throws Exception {
            ConfigurationProperty property = context.getConfigurationProperty();
            if (property != null && property.getName().equals(name)) {
              properties.add(name);
            }
            super.onFinish(name, target, context, result);
          }
        };
    return new Bound(binder.of(view).bindOrCreate(prefix, bindable, noting), properties);
  }

  /** Lets Spring Boot name the properties, and gives it no value for any. */
  private Set<ConfigurationPropertyName> findParts() {
    Set<ConfigurationPropertyName> names = new HashSet<>();
    BindHandler noting =
        new BindHandler() {
          @Override
          public <T> @Nullable Bindable<T> onStart(
              ConfigurationPropertyName name, Bindable<T> target, BindContext context) {
            if (name.equals(prefix)) {
              return target;
            }
            names.add(name);
            return null;
          }
        };
    try {
      binder.withoutProperties().bind(prefix, bindable, noting);
    } catch (BindException e) {
      return Set.of(); // a default value cannot be built, so some names may be missing
    }
    return annotation.ignoreUnknownFields() ? names : Set.of();
  }
}
