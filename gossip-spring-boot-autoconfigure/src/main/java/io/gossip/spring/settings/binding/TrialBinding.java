package io.gossip.spring.settings.binding;

import io.gossip.spring.settings.binding.BindTargets.PropertiesBean;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationPropertiesBinding;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.context.properties.bind.BindHandler;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.bind.PropertySourcesPlaceholdersResolver;
import org.springframework.boot.context.properties.bind.handler.NoUnboundElementsBindHandler;
import org.springframework.boot.context.properties.bind.validation.ValidationBindHandler;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.boot.context.properties.source.UnboundElementsSourceFilter;
import org.springframework.boot.convert.ApplicationConversionService;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.convert.ConversionService;
import org.springframework.core.env.MutablePropertySources;
import org.springframework.core.env.PropertyResolver;
import org.springframework.core.env.PropertySourcesPropertyResolver;
import org.springframework.util.ClassUtils;
import org.springframework.util.function.SingletonSupplier;
import org.springframework.validation.Validator;

/**
 * Binds new values to copies of the {@code @ConfigurationProperties} beans, and converts them for
 * {@code @Value}, to find a wrong value before it is set. Once set, it would fail each later
 * refresh and start.
 */
public final class TrialBinding {

  /** Named, because it needs Bean Validation to compile against. */
  public static final String VALIDATOR =
      "org.springframework.validation.beanvalidation.OptionalValidatorFactoryBean";

  final ConfigurableApplicationContext context;
  private final SingletonSupplier<BindTargets> targets;
  private final UndefinedBeans undefined;
  private final Inspection inspection;
  private final Set<PropertiesBean> withoutBean = ConcurrentHashMap.newKeySet();
  private final Map<PropertiesBean, TrialCopies> copiesByBean = new ConcurrentHashMap<>();
  private final SingletonSupplier<ApplicationConversionService> conversion =
      SingletonSupplier.of(this::createConversion);
  private final SingletonSupplier<List<Validator>> beanValidation =
      SingletonSupplier.of(this::createBeanValidation);

  /** Creates a trial for the beans of this context. */
  public TrialBinding(ConfigurableApplicationContext context, Inspection inspection) {
    this.inspection = inspection;
    this.context = context;
    this.undefined = new UndefinedBeans(context.getBeanFactory());
    this.targets =
        SingletonSupplier.of(() ->
            new BindTargets(
                context.getBeanFactory(), context.getEnvironment(), undefined, inspection));
  }

  /**
   * Returns why a property cannot get a value. The sentence never contains the value.
   *
   * @return {@code null} if each bean can convert it
   */
  public @Nullable String whyRefused(String key, String value) {
    return refusals(Map.of(key, value)).get(key);
  }

  /** Returns the reasons by key, if these values were all the settings. */
  public Map<String, String> refusals(Map<String, String> values) {
    Map<String, String> refusals = new TreeMap<>();

    checkInjections(values, refusals);
    keysByBean(values.keySet())
        .forEach((bean, keys) -> new BeanTrial(this, bean, values, refusals).run(keys));
    return refusals;
  }

  /** Returns the reasons of one object only. */
  public Map<String, String> refusals(PropertiesBean target, Map<String, String> values) {
    Map<String, String> refusals = new TreeMap<>();
    List<String> keys = keysByBean(values.keySet()).get(target);
    if (keys != null) {
      new BeanTrial(this, target, values, refusals).run(keys);
    }
    return refusals;
  }

  /**
   * Returns the deleted keys without which an annotation or another property cannot be resolved, if
   * these values remain.
   */
  public List<String> needed(Set<String> deleted, Map<String, String> values) {
    Placeholders placeholders = new Placeholders(context.getEnvironment());
    MutablePropertySources sources = sourcesWith(values, false);
    Binder binder = binder(sources);
    return deleted.stream()
        .filter(key -> !binder.bind(SettingKeys.parse(key), Bindable.of(Object.class)).isBound())
        .filter(key ->
            placeholders.affectedBy(key).stream()
                .anyMatch(name -> lacks(name, key, sources) || failsWithout(name, key, values)))
        .toList();
  }

  /** Returns whether an object without a bean can be bound with a key, but not without it. */
  private boolean failsWithout(
      ConfigurationPropertyName property, String key, Map<String, String> values) {
    String present = context.getEnvironment().getProperty(key);
    if (present == null) {
      return false;
    }
    Map<String, String> with = new TreeMap<>(values);
    with.put(key, present);
    WholeObjects objects = new WholeObjects(this);
    return withoutBean.stream()
        .filter(target -> target.declares(property))
        .anyMatch(target ->
            !objects.canBind(target, binderWith(values))
                && objects.canBind(target, binderWith(with)));
  }

  private boolean lacks(
      ConfigurationPropertyName property, String key, MutablePropertySources sources) {
    ConfigurationPropertyName deleted = SettingKeys.parse(key);
    PropertyResolver resolver = new PropertySourcesPropertyResolver(sources);
    return unresolved(key, property, sources).contains(deleted)
        || targets().needsOf(property).stream()
            .anyMatch(each -> each.lacks(deleted, resolver::resolvePlaceholders));
  }

  /** Tries values for objects that are no beans too. */
  public void alsoCheck(PropertiesBean target) {
    withoutBean.add(target);
  }

  /** Returns the beans that these keys concern. */
  private Map<PropertiesBean, List<String>> keysByBean(Set<String> keys) {
    Map<PropertiesBean, List<String>> found = new LinkedHashMap<>();
    if (keys.isEmpty()) {
      return found;
    }
    List<PropertiesBean> all = new ArrayList<>(targets.obtain().beans);
    all.addAll(withoutBean);
    Placeholders placeholders = new Placeholders(context.getEnvironment());
    for (String key : keys) {
      List<ConfigurationPropertyName> affected = placeholders.affectedBy(key);
      for (PropertiesBean bean : all) {
        if (affected.stream().anyMatch(bean::binds)) {
          found.computeIfAbsent(bean, any -> new ArrayList<>()).add(key);
        }
      }
    }
    return found;
  }

  public BindTargets targets() {
    return targets.obtain();
  }

  public Inspection inspection() {
    return inspection;
  }

  public UndefinedBeans undefined() {
    return undefined;
  }

  public ConversionService conversion() {
    return conversion.obtain();
  }

  /** Returns a binder for the present properties. */
  public Binder binder() {
    return binder(context.getEnvironment().getPropertySources());
  }

  Binder binder(MutablePropertySources sources) {
    List<ConversionService> services = new ArrayList<>(List.of(conversion.obtain()));
    String own = ConfigurableApplicationContext.CONVERSION_SERVICE_BEAN_NAME;
    if (context.getBeanFactory().getSingleton(own) instanceof ConversionService service) {
      services.add(0, service);
    }
    return new Binder(
        ConfigurationPropertySources.from(sources),
        new PropertySourcesPlaceholdersResolver(sources),
        services,
        context.getBeanFactory()::copyRegisteredEditorsTo,
        new ConfiguredTypes(BindHandler.DEFAULT),
        null);
  }

  /** Returns a binder as if these values were all the settings. */
  public Binder binderWith(Map<String, String> values) {
    return binder(sourcesWith(values, false));
  }

  /**
   * Returns the values that Jasypt would decrypt. It does so only for some readers of a source that
   * changes.
   */
  public Map<String, String> encrypted(Map<String, String> values) {
    Map<String, String> refusals = new TreeMap<>();
    if (context.containsBean("lazyEncryptablePropertyDetector")) {
      String mark =
          context.getEnvironment().getProperty("jasypt.encryptor.property.prefix", "ENC(");
      values.forEach((key, value) -> {
        if (value.strip().startsWith(mark)) {
          refusals.put(
              key,
              "the value of "
                  + key
                  + " begins with "
                  + mark
                  + ", which Jasypt would decrypt: keep secrets in the configuration");
        }
      });
    }
    return refusals;
  }

  private void checkInjections(Map<String, String> values, Map<String, String> refusals) {
    if (values.isEmpty()) {
      return;
    }
    Placeholders placeholders = new Placeholders(context.getEnvironment());
    MutablePropertySources sources = sourcesWith(values, true);
    PropertyResolver resolver = new PropertySourcesPropertyResolver(sources);
    values.forEach((key, value) -> {
      for (ConfigurationPropertyName name : placeholders.affectedBy(key)) {
        if (LogLevels.LEVELS.isAncestorOf(name)) {
          refusals.computeIfAbsent(
              key,
              any ->
                  LogLevels.whyRefused(
                      key,
                      binder(sources)
                          .bind(name, Bindable.of(String.class))
                          .orElseGet(() -> value)));
        }
        for (Injection injection : targets.obtain().needsOf(name)) {
          String need = injection.check(name, value, resolver::resolvePlaceholders);
          if (need != null) {
            refusals.put(key, key + " needs " + need);
          }
        }
        if (choosesMissingProperty(key, name, values, sources)) {
          refusals.put(
              key,
              key
                  + " is a part of a name in a placeholder, and no property has that name: set that one first");
        }
      }
    });
  }

  /**
   * Finds a mistyped region in {@code ${shop.${region}.url}}, which Spring Boot would bind as it
   * is.
   */
  private boolean choosesMissingProperty(
      String key,
      ConfigurationPropertyName name,
      Map<String, String> values,
      MutablePropertySources sources) {
    List<ConfigurationPropertyName> missing = unresolved(key, name, sources);
    if (missing.isEmpty()) {
      return false;
    }
    Map<String, String> others = new TreeMap<>(values);
    others.remove(key);
    return !unresolved(key, name, sourcesWith(others, true)).containsAll(missing);
  }

  /**
   * Returns the placeholders that stay in a property which changes with a key, and in its
   * annotations.
   */
  private List<ConfigurationPropertyName> unresolved(
      String key, ConfigurationPropertyName name, MutablePropertySources sources) {
    try {
      String configured =
          name.equals(SettingKeys.parse(key))
              ? ""
              : binder(sources).bind(name, Bindable.of(String.class)).orElseGet(() -> "");
      Stream<String> injected =
          targets().injectionsOf(name).stream()
              .map(each ->
                  new PropertySourcesPropertyResolver(sources).resolvePlaceholders(each.text()));
      return Stream.concat(Stream.of(configured), injected).flatMap(Placeholders::namesIn).toList();
    } catch (RuntimeException unreadable) {
      return List.of();
    }
  }

  /** Returns the property sources with these settings, above all others or in their usual place. */
  MutablePropertySources sourcesWith(Map<String, String> values, boolean isOnTop) {
    SettingsSource tried = new SettingsSource(name -> {});
    tried.set(values);
    MutablePropertySources sources =
        new MutablePropertySources(context.getEnvironment().getPropertySources());
    sources.remove("configurationProperties"); // a view of all sources, with the present settings
    if (isOnTop) {
      sources.addFirst(tried);
    } else {
      tried.placeIn(sources);
    }
    return sources;
  }

  /** Returns the checks that Spring Boot makes for a bean. */
  BindHandler validation(PropertiesBean bean, @Nullable Validator own) {
    List<Validator> validators = new ArrayList<>(bean.isValidated() ? beanValidation() : List.of());
    if (own != null) {
      validators.add(own);
    }
    if (context.containsBean(EnableConfigurationProperties.VALIDATOR_BEAN_NAME)) {
      validators.add(
          context.getBean(EnableConfigurationProperties.VALIDATOR_BEAN_NAME, Validator.class));
    }
    BindHandler handler =
        bean.annotation().ignoreUnknownFields()
            ? BindHandler.DEFAULT
            : new NoUnboundElementsBindHandler(
                BindHandler.DEFAULT, new UnboundElementsSourceFilter());
    return validators.isEmpty()
        ? handler
        : new ValidationBindHandler(handler, validators.toArray(Validator[]::new));
  }

  TrialCopies copiesOf(PropertiesBean bean) {
    return copiesByBean.computeIfAbsent(
        bean, any -> new TrialCopies(bean, context.getBeanFactory(), inspection));
  }

  List<Validator> beanValidation() {
    return beanValidation.obtain();
  }

  private ApplicationConversionService createConversion() {
    ApplicationConversionService service = new ApplicationConversionService();
    ApplicationConversionService.addBeans(
        service, context.getBeanFactory(), ConfigurationPropertiesBinding.VALUE);
    return service;
  }

  private List<Validator> createBeanValidation() {
    if (!ClassUtils.isPresent("jakarta.validation.Validator", context.getClassLoader())) {
      return List.of();
    }
    return List.of(
        (Validator)
            context
                .getBeanFactory()
                .createBean(ClassUtils.resolveClassName(VALIDATOR, context.getClassLoader())));
  }
}
