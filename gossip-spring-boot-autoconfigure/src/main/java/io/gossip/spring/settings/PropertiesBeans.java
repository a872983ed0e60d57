package io.gossip.spring.settings;

import io.gossip.spring.settings.binding.BindTargets;
import io.gossip.spring.settings.binding.BindTargets.PropertiesBean;
import io.gossip.spring.settings.binding.Inspection;
import io.gossip.spring.settings.binding.KeyReads;
import io.gossip.spring.settings.binding.SettingKeys;
import io.gossip.spring.settings.binding.TrialBinding;
import io.gossip.spring.settings.live.LiveBean;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.aop.scope.ScopedProxyUtils;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.BindMethod;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.util.function.SingletonSupplier;

/** The singletons of a context that follow settings through their setters. Thread-safe. */
final class PropertiesBeans {
  private static final Logger log = LoggerFactory.getLogger(PropertiesBeans.class);

  /** An init method may call these again and again: they parse or check, and keep nothing. */
  private static final Pattern TOOLS =
      Pattern.compile(
          ".*\\.jackson\\..*Mapper|com\\.google\\.gson\\.Gson|java\\.time\\..*|org\\.springframework\\..*(ConversionService|ValidatorFactoryBean)");

  private record Change(String bean, String key, ConfigurationPropertyName property) {}

  private final ConfigurableApplicationContext context;
  private final TrialBinding trial;
  private final SingletonSupplier<GatewayRoutes> routes;

  private final Map<String, LiveBean> beans = new ConcurrentHashMap<>();
  private final Set<Change> putOff = ConcurrentHashMap.newKeySet();

  PropertiesBeans(ConfigurableApplicationContext context, TrialBinding trial) {
    this.context = context;
    this.trial = trial;
    this.routes = SingletonSupplier.of(() -> new GatewayRoutes(context));
  }

  /** Notes a bean before Spring Boot binds it with the settings that have these keys. */
  void created(String name, Object bean, Set<String> keys) {
    ConfigurableListableBeanFactory factory = context.getBeanFactory();
    // A refresh of Spring Cloud passes the bean, and copies of it, here again.
    if (!factory.containsBeanDefinition(name) || factory.containsSingleton(name)) {
      return;
    }
    BeanDefinition definition = factory.getMergedBeanDefinition(name);
    ConfigurationProperties annotation =
        definition.isSingleton()
                && definition.getAttribute(BindMethod.class.getName()) != BindMethod.VALUE_OBJECT
            ? BindTargets.annotationOf(factory, name)
            : null;
    if (annotation != null && ConfigurationPropertyName.isValid(annotation.prefix())) {
      LiveBean live =
          new LiveBean(
              bean,
              ConfigurationPropertyName.of(annotation.prefix()),
              definition,
              trial::conversion,
              trial.inspection(),
              point -> factory.resolveDependency(point, name));
      beans.put(name, live);
      for (String key : keys) {
        try {
          live.remember(SettingKeys.parse(key));
        } catch (RuntimeException e) {
          log.debug("The default of {} in bean {} cannot be read", key, name, e);
        }
      }
      if (!keys.isEmpty()) {
        KeyReads.ignoring(() -> live.prepareFirstBinding(Binder.get(context.getEnvironment())));
      }
    }
  }

  void beforeInit(String name, Object bean) {
    LiveBean live = beans.get(name);
    if (live != null) {
      ConfigurableListableBeanFactory factory = context.getBeanFactory();
      String maker = factory.getMergedBeanDefinition(name).getFactoryBeanName();
      List<String> others = List.of(factory.getDependenciesForBean(name));
      live.beforeInit(
          bean,
          others.stream()
              .filter(factory::containsSingleton)
              .flatMap(other -> Stream.ofNullable(factory.getSingleton(other)))
              .toList(),
          others.stream()
              .anyMatch(other ->
                  !other.equals(maker)
                      && !beans.containsKey(other)
                      && !isTool(other)
                      && !other.equals(ConfigurableApplicationContext.ENVIRONMENT_BEAN_NAME)));
    }
  }

  void afterInit(String name) {
    LiveBean live = beans.get(name);
    if (live != null) {
      live.afterInit();
    }
  }

  /**
   * Sets the properties that have changed.
   *
   * @param changed the properties by the key that has changed them
   */
  List<LateRefusal> follow(
      Map<String, List<ConfigurationPropertyName>> changed,
      Map<String, String> before,
      Predicate<PropertiesBean> mayChange) {
    List<LateRefusal> refusals = new ArrayList<>();
    for (PropertiesBean bean : trial.targets().beans) {
      List<Change> changes = new ArrayList<>();
      changed.forEach((key, properties) ->
          properties.stream()
              .filter(bean::binds)
              .forEach(property -> changes.add(new Change(bean.name(), key, property))));
      LiveBean live = beans.get(bean.name());
      if (live != null && !changes.isEmpty() && mayChange.test(bean)) {
        refusals.addAll(follow(bean, live, changes, before));
      } else if (live != null) {
        putOff.addAll(changes);
      }
    }
    return refusals;
  }

  /** Returns whether a bean has a property. */
  boolean has(PropertiesBean bean, ConfigurationPropertyName property) {
    LiveBean live = beans.get(bean.name());
    try {
      return live == null ? bean.declares(property) : live.has(property);
    } catch (RuntimeException e) {
      return true; // its getter has thrown
    }
  }

  /** Returns why a singleton does not follow a property; {@code null} if it does. */
  @Nullable String whyOnlyAtStart(String bean, String key, ConfigurationPropertyName property) {
    LiveBean live = beans.get(bean);
    String why = live == null ? null : live.whyOnlyAtStart(property);
    return why == null && (live == null || putOff.contains(new Change(bean, key, property)))
        ? "is bound only at the start"
        : why;
  }

  boolean keepsDeleted(String bean, ConfigurationPropertyName property) {
    LiveBean live = beans.get(bean);
    return live != null && live.keepsDeleted(property);
  }

  /** Returns the pools that will read all their properties when they start. */
  List<String> unstartedPools() {
    return beans.entrySet().stream()
        .filter(each -> each.getValue().isUnstartedPool())
        .map(Map.Entry::getKey)
        .toList();
  }

  /** Returns the beans that have called the getter of a property during the start. */
  List<String> copiers(
      PropertiesBean bean,
      ConfigurationPropertyName property,
      Inspection inspection,
      boolean atLaunch) {
    LiveBean live = beans.get(bean.name());
    String injected =
        ScopedProxyUtils.isScopedTarget(bean.name())
            ? ScopedProxyUtils.getOriginalBeanName(bean.name())
            : bean.name();
    if (live != null && live.isKnownPool()) {
      return List.of(); // its users hold the pool, not its values
    }
    try {
      Method getter = live == null ? bean.getterOf(property) : live.getterOf(property);
      return getter == null ? List.of() : inspection.copiers(injected, getter, atLaunch);
    } catch (RuntimeException e) {
      log.debug("The readers of {} are not known", property, e);
      return List.of();
    }
  }

  private List<LateRefusal> follow(
      PropertiesBean bean, LiveBean live, List<Change> changes, Map<String, String> before) {
    live.useTargetOf(context.getBeanFactory().getSingleton(bean.name()));
    changes.forEach(putOff::remove);
    changes.removeIf(change -> !has(bean, change.property));
    if (changes.isEmpty()) {
      return List.of();
    }
    Map<ConfigurationPropertyName, Throwable> failed;
    try {
      failed = live.change(changes.stream().map(Change::property).toList(), trial.binder());
      if (bean.type().getName().equals(GatewayRoutes.PROPERTIES)) {
        routes.obtain().refresh();
      }
    } catch (RuntimeException | LinkageError | AssertionError e) {
      return LateRefusal.of(
          changes.stream().map(Change::key).distinct().toList(), false, bean.name(), e, before);
    }
    List<LateRefusal> refusals = new ArrayList<>();
    for (Change change : changes) {
      Throwable failure = failed.get(change.property);
      if (failure instanceof UnsupportedOperationException
          || (failure instanceof IllegalStateException
              && live.whyOnlyAtStart(change.property) != null)) {
        putOff.add(change);
      } else if (failure != null) {
        refusals.addAll(LateRefusal.of(List.of(change.key), true, bean.name(), failure, before));
      }
    }
    return List.copyOf(refusals);
  }

  private boolean isTool(String bean) {
    Class<?> type = context.containsBean(bean) ? context.getType(bean, false) : null;
    return type != null && TOOLS.matcher(type.getName()).matches();
  }
}
