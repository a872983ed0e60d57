package io.gossip.spring.binding;

import io.gossip.spring.binding.BindTargets.PropertiesBean;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationPropertiesBinding;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.context.properties.bind.BindException;
import org.springframework.boot.context.properties.bind.BindHandler;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.bind.PropertySourcesPlaceholdersResolver;
import org.springframework.boot.context.properties.bind.UnboundConfigurationPropertiesException;
import org.springframework.boot.context.properties.bind.handler.NoUnboundElementsBindHandler;
import org.springframework.boot.context.properties.bind.validation.BindValidationException;
import org.springframework.boot.context.properties.bind.validation.ValidationBindHandler;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.boot.context.properties.source.UnboundElementsSourceFilter;
import org.springframework.boot.convert.ApplicationConversionService;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.NestedExceptionUtils;
import org.springframework.core.convert.ConversionFailedException;
import org.springframework.core.convert.ConversionService;
import org.springframework.core.convert.ConverterNotFoundException;
import org.springframework.core.convert.TypeDescriptor;
import org.springframework.core.env.MutablePropertySources;
import org.springframework.core.env.PropertyResolver;
import org.springframework.core.env.PropertySourcesPropertyResolver;
import org.springframework.util.ClassUtils;
import org.springframework.util.function.SingletonSupplier;
import org.springframework.validation.FieldError;
import org.springframework.validation.ObjectError;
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

  private final ConfigurableApplicationContext context;
  private final SingletonSupplier<BindTargets> targets;
  private final UndefinedBeans undefined;
  private final Map<String, TrialCopies> copiesByBean = new ConcurrentHashMap<>();
  private final SingletonSupplier<ApplicationConversionService> conversion =
      SingletonSupplier.of(this::createConversion);
  private final SingletonSupplier<List<Validator>> beanValidation =
      SingletonSupplier.of(this::createBeanValidation);

  /** Creates a trial for the beans of this context. */
  public TrialBinding(ConfigurableApplicationContext context) {
    this.context = context;
    this.undefined = new UndefinedBeans(context.getBeanFactory());
    this.targets =
        SingletonSupplier.of(
            () -> new BindTargets(context.getBeanFactory(), context.getEnvironment(), undefined));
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
        .forEach(
            (bean, keys) -> {
              Trial trial = new Trial(bean, values, refusals);
              // A lenient bean may have wrong values in its configuration, which are no fault of a
              // setting.
              if (!bean.annotation().ignoreInvalidFields() || trial.bind(List.of()) == null) {
                trial.run(keys);
              }
            });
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
        .filter(
            key ->
                placeholders.affectedBy(key).stream().anyMatch(name -> lacks(name, key, sources)))
        .toList();
  }

  private boolean lacks(
      ConfigurationPropertyName property, String key, MutablePropertySources sources) {
    ConfigurationPropertyName deleted = SettingKeys.parse(key);
    PropertyResolver resolver = new PropertySourcesPropertyResolver(sources);
    return unresolved(key, property, sources).contains(deleted)
        || targets().needsOf(property).stream()
            .anyMatch(each -> each.lacks(deleted, resolver::resolvePlaceholders));
  }

  /** Returns the beans that these keys concern. */
  private Map<PropertiesBean, List<String>> keysByBean(Set<String> keys) {
    Map<PropertiesBean, List<String>> found = new LinkedHashMap<>();
    if (keys.isEmpty()) {
      return found;
    }
    Placeholders placeholders = new Placeholders(context.getEnvironment());
    for (String key : keys) {
      List<ConfigurationPropertyName> affected = placeholders.affectedBy(key);
      for (PropertiesBean bean : targets.obtain().beans) {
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

  private Binder binder(MutablePropertySources sources) {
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
      values.forEach(
          (key, value) -> {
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
    values.forEach(
        (key, value) -> {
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
              .map(
                  each ->
                      new PropertySourcesPropertyResolver(sources)
                          .resolvePlaceholders(each.text()));
      return Stream.concat(Stream.of(configured), injected).flatMap(Placeholders::namesIn).toList();
    } catch (RuntimeException unreadable) {
      return List.of();
    }
  }

  /** Returns the property sources with these settings, above all others or in their usual place. */
  private MutablePropertySources sourcesWith(Map<String, String> values, boolean isOnTop) {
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

  private static String needs(TypeDescriptor type) {
    return " needs a value of type " + type.getType().getSimpleName();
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

  /** Returns the rules that a failure has found broken, each with its place and value. */
  private static List<BrokenRule> brokenRules(@Nullable BindException failure) {
    return failure != null && failure.getCause() instanceof BindValidationException invalid
        ? invalid.getValidationErrors().getAllErrors().stream().map(BrokenRule::of).toList()
        : List.of();
  }

  private record BrokenRule(@Nullable String code, String place, @Nullable Object value) {
    boolean isAt(String key) {
      return SettingKeys.parse(place).equals(SettingKeys.parse(key));
    }

    static BrokenRule of(ObjectError error) {
      if (error instanceof FieldError field) {
        Object value = field.getRejectedValue();
        boolean isComparable = value instanceof Comparable || value instanceof Collection;
        return new BrokenRule(
            error.getCode(),
            error.getObjectName() + "." + field.getField(),
            isComparable ? value : null);
      }
      return new BrokenRule(error.getCode(), error.getObjectName(), null);
    }
  }

  /** Finds the values that one bean does not take. */
  private final class Trial {
    private final PropertiesBean bean;
    private final Map<String, String> values;
    private final Map<String, String> refusals;
    private final List<String> accepted = new ArrayList<>();

    Trial(PropertiesBean bean, Map<String, String> values, Map<String, String> refusals) {
      this.bean = bean;
      this.values = values;
      this.refusals = refusals;
    }

    void run(List<String> keys) {
      List<String> open = new ArrayList<>(keys);
      open.removeAll(refusals.keySet());
      admit(open);
      if (open.removeAll(Set.copyOf(accepted)) && !open.isEmpty()) {
        admit(open); // a value may be valid only with one that came after it
      }
    }

    /**
     * Tries the keys together; then without the one that cannot be converted, or else each half.
     */
    private void admit(List<String> keys) {
      BindException failure = bind(Stream.concat(accepted.stream(), keys.stream()).toList());
      String reason = failure == null ? null : reason(failure, keys);
      if (failure == null || reason == null) {
        accepted.addAll(keys);
        keys.forEach(refusals::remove);
        return;
      }
      int wrong =
          failure.getCause() instanceof ConversionFailedException
              ? keys.stream().map(SettingKeys::parse).toList().indexOf(failure.getName())
              : -1;
      if (keys.size() == 1) {
        refusals.put(keys.get(0), keys.get(0) + reason);
      } else if (wrong >= 0) {
        List<String> others = new ArrayList<>(keys);
        String key = others.remove(wrong);
        refusals.put(key, key + reason);
        admit(others);
      } else if (!keys.isEmpty()) {
        admit(keys.subList(0, keys.size() / 2));
        admit(keys.subList(keys.size() / 2, keys.size()));
      }
    }

    private @Nullable String reason(BindException failure, List<String> keys) {
      if (failure.getCause() instanceof ConversionFailedException failed) {
        return failed.getCause() instanceof IgnoredValues.HasParts
            ? " is a map or an object: set each of its entries under its own key"
            : needs(failed.getTargetType());
      }
      if (failure.getCause() instanceof DamagedEntry damaged) {
        return damaged.getMessage();
      }
      if (failure.getCause() instanceof UnboundConfigurationPropertiesException
          && !failure.getName().equals(bean.prefix())) {
        return " is one element of a list: set the whole list, with commas between the elements";
      }
      // Other failures prove nothing if a copy has them without settings too, because the bean gets
      // values from code, or if it lacks a converter that the bean has.
      BindException usual = bind(List.of());
      List<BrokenRule> broken = new ArrayList<>(brokenRules(failure));
      boolean isInvalid = !broken.isEmpty();
      broken.removeAll(
          brokenRules(usual).stream().filter(rule -> keys.stream().noneMatch(rule::isAt)).toList());
      if ((isInvalid && broken.isEmpty())
          || (usual != null && brokenRules(usual).isEmpty())
          || (failure.getCause() instanceof ConverterNotFoundException
              && context.containsBean(
                  ConfigurableApplicationContext.CONVERSION_SERVICE_BEAN_NAME))) {
        return null;
      }
      String rule =
          isInvalid
              ? broken.get(0).code
              : NestedExceptionUtils.getMostSpecificCause(failure).getClass().getSimpleName();
      return " is refused by "
          + bean.type().getSimpleName()
          + " ("
          + rule
          + "): send a value that this class accepts";
    }

    /** The values must be good for other members, and with what overrides some of them here. */
    private @Nullable BindException bind(List<String> keys) {
      Map<String, String> tried = keys.stream().collect(Collectors.toMap(key -> key, values::get));
      BindException failure = bind(sourcesWith(tried, true));
      return failure != null || keys.size() < 2 ? failure : bind(sourcesWith(tried, false));
    }

    private @Nullable BindException bind(MutablePropertySources sources) {
      Binder binder = binder(sources);
      TrialCopies copies =
          copiesByBean.computeIfAbsent(
              bean.name(), any -> new TrialCopies(bean, context.getBeanFactory()));
      try {
        if (!copies.areComplete) {
          binder.bind(
              bean.prefix(),
              copies.create(sources),
              withChecks(
                  new SingleValues(
                      bean.type(),
                      bean.isValidated() ? beanValidation.obtain() : List.of(),
                      copies.haveSafeSetters)));
          return null;
        }
        BindHandler checks = withChecks(handler(null));
        Object copy =
            bean.isImmutable()
                ? binder.bind(bean.prefix(), copies.create(sources), checks).orElse(null)
                : binder.bindOrCreate(bean.prefix(), copies.create(sources), checks);
        if (copy instanceof Validator own) {
          binder.bind(bean.prefix(), copies.create(sources), new ConfiguredTypes(handler(own)));
        }
        return null;
      } catch (BindException e) {
        return e;
      }
    }

    private BindHandler withChecks(BindHandler handler) {
      BindHandler ofValues = new ConfiguredTypes(new IgnoredValues(handler));
      return new EntriesFromCode(new DoubledEntries(ofValues, conversion()), conversion());
    }

    private BindHandler handler(@Nullable Validator own) {
      List<Validator> validators =
          new ArrayList<>(bean.isValidated() ? beanValidation.obtain() : List.of());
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
  }
}
