package io.gossip.spring.settings.live;

import io.gossip.spring.settings.binding.Inspection;
import java.lang.reflect.Method;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.framework.Advised;
import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.beans.BeanUtils;
import org.springframework.beans.factory.FactoryBean;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.beans.factory.config.DependencyDescriptor;
import org.springframework.boot.context.properties.bind.BindConstructorProvider;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.core.ResolvableType;
import org.springframework.core.convert.ConversionService;

/**
 * A singleton with {@code @ConfigurationProperties} and setters. A change calls the setter of that
 * one property with a complete value. Thread-safe.
 */
@SuppressWarnings("ReferenceEquality") // a copy or a proxy may be equal to the bean
public final class LiveBean {
  /** The bean itself, as the start of each path. */
  private record Root(ConfigurationPropertyName name, Bindable<?> type, Object get)
      implements Place {
    @Override
    public boolean isWritable() {
      return false;
    }

    @Override
    public void set(@Nullable Object value) {
      throw new UnsupportedOperationException(name + " is the bean itself");
    }
  }

  private final ConfigurationPropertyName prefix;
  private final BeanDefinition definition;
  private final Inspection inspection;
  private final Supplier<ConversionService> conversion;
  private final Function<DependencyDescriptor, @Nullable Object> injection;

  /** What places held before a setting replaced it. They get that back when it is deleted. */
  private final Map<ConfigurationPropertyName, Optional<Object>> replaced =
      new ConcurrentHashMap<>();

  private final Set<ConfigurationPropertyName> withoutDefault = ConcurrentHashMap.newKeySet();
  private volatile Object bean;
  private volatile @Nullable InitMethods init;
  private volatile boolean hasCollaborators;
  private volatile boolean keepsOldState;

  /** Takes a bean that Spring Boot has not yet bound. */
  public LiveBean(
      Object bean,
      ConfigurationPropertyName prefix,
      BeanDefinition definition,
      Supplier<ConversionService> conversion,
      Inspection inspection,
      Function<DependencyDescriptor, @Nullable Object> injection) {
    this.bean = bean;
    this.prefix = prefix;
    this.definition = definition;
    this.conversion = conversion;
    this.inspection = inspection;
    this.injection = injection;
  }

  /** Notes the value from code of a property that a setting is about to replace. */
  public void remember(ConfigurationPropertyName property) {
    remember(find(bean, property));
  }

  private void remember(@Nullable Place place) {
    if (place != null && place.isReadable()) {
      replaced.putIfAbsent(place.name(), Optional.ofNullable(Fields.copyOf(place.save())));
    }
  }

  /**
   * Raises the maximum of a thread pool of the JDK. Spring Boot sets its core size first, which
   * fails if that is above the maximum from code.
   */
  public void prepareFirstBinding(Binder binder) {
    if (bean instanceof ThreadPoolExecutor pool) {
      binder
          .bind(prefix.append("maximum-pool-size"), Bindable.of(Integer.class))
          .ifBound(most -> pool.setMaximumPoolSize(Math.max(most, pool.getMaximumPoolSize())));
    }
  }

  /**
   * Notes that the init methods are about to run, as they do again in a refresh of Spring Cloud.
   *
   * @param injected the other beans that it has
   * @param usesOtherBeans whether a call of one of them could have a lasting effect
   */
  public void beforeInit(Object instance, List<Object> injected, boolean usesOtherBeans) {
    bean = instance;
    hasCollaborators = usesOtherBeans;
    init = new InitMethods(instance, definition, injected, inspection);
  }

  /**
   * Finds the object that is in use, because a refresh of Spring Cloud replaces the target of a
   * proxy.
   */
  public void useTargetOf(@Nullable Object singleton) {
    Object target = singleton;
    while (target instanceof Advised) {
      target = AopProxyUtils.getSingletonTarget(target);
    }
    if (target != null && target != bean && target.getClass() == bean.getClass()) {
      bean = target;
      InitMethods methods = init;
      if (methods != null) {
        methods.moveTo(target);
      }
    }
  }

  /** Notes that the init methods have run. */
  public void afterInit() {
    InitMethods methods = init;
    if (methods != null) {
      methods.haveRun();
    }
  }

  /** Returns whether the bean has a place for this property. */
  public boolean has(ConfigurationPropertyName property) {
    return find(bean, property) != null;
  }

  /**
   * Gives properties their present values, and lets the bean derive its state again where that is
   * safe. Throws what an init method throws.
   *
   * @return what setters have thrown; an {@link UnsupportedOperationException} if only a new bean
   *     can get the value
   */
  public Map<ConfigurationPropertyName, Throwable> change(
      Collection<ConfigurationPropertyName> properties, Binder binder) {
    Map<ConfigurationPropertyName, Throwable> failed = new HashMap<>();
    InitMethods methods = init;
    if (methods != null
        && !hasCollaborators
        && !(bean instanceof FactoryBean)
        && methods.canBeRepeated()) {
      keepsOldState = !changeCopy(methods, copy -> failed.putAll(setAll(copy, properties, binder)));
      if (!keepsOldState) {
        return failed;
      }
    }
    return setAll(bean, properties, binder);
  }

  private boolean changeCopy(InitMethods methods, Consumer<Object> change) {
    Map<ConfigurationPropertyName, Optional<Object>> defaults = Map.copyOf(replaced);
    boolean isChanged = false;
    try {
      isChanged = methods.repeatAfter(change);
      return isChanged;
    } finally {
      if (!isChanged) { // a deletion has used up its default only on the copy
        replaced.putAll(defaults);
      }
    }
  }

  /** A setter may take a value only after another one, as with the two sizes of a pool. */
  private Map<ConfigurationPropertyName, Throwable> setAll(
      Object target, Collection<ConfigurationPropertyName> properties, Binder binder) {
    Map<ConfigurationPropertyName, Throwable> failed = new HashMap<>();
    if (ConnectionTrial.appliesTo(target)) {
      failed.putAll(new LoginTrial(target, prefix, binder).rejected(properties));
    }
    List<ConfigurationPropertyName> allowed =
        properties.stream().filter(each -> !failed.containsKey(each)).toList();
    failed.putAll(setEach(target, setEach(target, allowed, binder).keySet(), binder));
    return failed;
  }

  private Map<ConfigurationPropertyName, Throwable> setEach(
      Object target, Collection<ConfigurationPropertyName> properties, Binder binder) {
    Map<ConfigurationPropertyName, Throwable> failed = new LinkedHashMap<>();
    for (ConfigurationPropertyName property : properties) {
      try {
        set(target, property, binder);
      } catch (RuntimeException | LinkageError | AssertionError e) {
        failed.put(property, e);
      }
    }
    return failed;
  }

  private void set(Object target, ConfigurationPropertyName property, Binder binder) {
    if (target == bean && needsInit(property)) {
      throw new UnsupportedOperationException("the init method would not see " + property);
    }
    Place place = find(target, property);
    if (place == null) {
      return;
    }
    Object value = place.bind(binder);
    DependencyDescriptor injected = injectionPointOf(target, place);
    if (value != null) {
      remember(place);
      place.set(value);
      withoutDefault.remove(property);
    } else if (injected != null) {
      place.set(injection.apply(injected));
      replaced.remove(place.name());
    } else if (replaced.containsKey(place.name())) {
      place.restore(replaced.get(place.name()).orElse(null));
      replaced.remove(place.name());
    } else if (!place.isReadable()) {
      withoutDefault.add(property);
      throw new UnsupportedOperationException("the default of " + property + " is not known");
    }
  }

  /**
   * Returns whether an init method may check or complete a value, or build something that must
   * match it. Pools, and setters that do more than to store, are made for changes in use.
   */
  private boolean needsInit(ConfigurationPropertyName property) {
    InitMethods methods = init;
    return methods != null
        && !isKnownPool()
        && !ConnectionTrial.appliesTo(bean)
        && find(bean, property.chop(prefix.getNumberOfElements() + 1)) instanceof BeanProperty top
        && methods.areNeededFor(top);
  }

  /** Returns why a property may have no effect although it is set; {@code null} if it has one. */
  public @Nullable String whyOnlyAtStart(ConfigurationPropertyName property) {
    if (bean instanceof FactoryBean) {
      return "comes from a factory that is asked only once";
    }
    Boolean isFollowed = KnownPools.follows(bean, property);
    if (isFollowed != null) {
      return isFollowed ? null : "reads it only when the pool starts";
    }
    if (keepsOldState) {
      return "has an init method that is not repeated, because generated or collected state would be lost";
    }
    InitMethods methods = init;
    return methods != null && methods.exist() && (hasCollaborators || !methods.canBeRepeated())
        ? "has an init method that is not repeated, because it uses other beans or resources"
        : null;
  }

  /** Returns whether a deleted value is still set, because the default is not known. */
  public boolean keepsDeleted(ConfigurationPropertyName property) {
    return withoutDefault.contains(property);
  }

  /** Returns whether the bean is a pool of threads or connections. */
  public boolean isKnownPool() {
    return KnownPools.follows(bean, prefix) != null;
  }

  /** Returns whether the bean is a connection pool that has not yet been used. */
  public boolean isUnstartedPool() {
    return KnownPools.isUnstarted(bean);
  }

  /** Returns the getter whose result a change of this property replaces. */
  public @Nullable Method getterOf(ConfigurationPropertyName property) {
    Place place = find(bean, property);
    while (place instanceof MapEntry entry) {
      place = entry.parent();
    }
    return place instanceof BeanProperty found ? found.getter() : null;
  }

  private static @Nullable DependencyDescriptor injectionPointOf(Object target, Place place) {
    return place instanceof BeanProperty property && property.owner() == target
        ? property.injectionPoint()
        : null;
  }

  /** Returns the deepest place on the way to a property that can be replaced by itself. */
  private @Nullable Place find(Object target, ConfigurationPropertyName property) {
    if (!prefix.isAncestorOf(property)) {
      return null;
    }
    ResolvableType declared = definition.getResolvableType();
    Place place =
        new Root(
            prefix,
            declared.resolve() == null ? Bindable.of(bean.getClass()) : Bindable.of(declared),
            target);
    while (place != null
        && place.name().isAncestorOf(property)
        && !replaced.containsKey(place.name())) {
      Object value = place.get();
      if (value instanceof Map<?, ?> map) {
        place = MapEntry.of(place, map, property, conversion.get());
      } else if (value == null
          || value instanceof Collection
          || value.getClass().isArray()
          || (!(place instanceof Root) && isBuiltByConstructor(value.getClass()))) {
        return place;
      } else {
        place =
            BeanProperty.find(
                value, property.chop(place.name().getNumberOfElements() + 1), inspection);
      }
    }
    return place;
  }

  private static boolean isBuiltByConstructor(Class<?> type) {
    return !BeanUtils.isSimpleValueType(type)
        && BindConstructorProvider.DEFAULT.getBindConstructor(type, false) != null
        && Arrays.stream(type.getMethods()).noneMatch(method -> method.getName().startsWith("set"));
  }
}
