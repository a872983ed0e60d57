package io.gossip.spring.settings.binding;

import io.gossip.spring.support.beans.PropertyView;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.scope.ScopedProxyUtils;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.ConfigurationPropertiesBindHandlerAdvisor;
import org.springframework.boot.context.properties.ConfigurationPropertiesBinding;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.context.properties.bind.BindHandler;
import org.springframework.boot.context.properties.bind.BindMethod;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.bind.PlaceholdersResolver;
import org.springframework.boot.context.properties.bind.handler.NoUnboundElementsBindHandler;
import org.springframework.boot.context.properties.bind.validation.ValidationBindHandler;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.context.properties.source.ConfigurationPropertySource;
import org.springframework.boot.context.properties.source.UnboundElementsSourceFilter;
import org.springframework.boot.convert.ApplicationConversionService;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.core.convert.ConversionService;
import org.springframework.util.ClassUtils;
import org.springframework.util.function.SingletonSupplier;
import org.springframework.validation.Validator;
import org.springframework.validation.annotation.Validated;

/**
 * The converters, validators and bind handlers with which Spring Boot binds the properties beans of
 * a context. Thread-safe.
 */
public final class ObjectBinder {

  /** Named, because it needs Bean Validation to compile against. */
  public static final String VALIDATOR =
      "org.springframework.validation.beanvalidation.OptionalValidatorFactoryBean";

  private final ConfigurableApplicationContext context;
  private final Supplier<ConversionService> conversion =
      SingletonSupplier.of(this::createConversion);
  private final Supplier<List<Validator>> beanValidation =
      SingletonSupplier.of(this::createBeanValidation);
  private final Supplier<List<ConfigurationPropertiesBindHandlerAdvisor>> advisors =
      SingletonSupplier.of(this::findAdvisors);

  public ObjectBinder(ConfigurableApplicationContext context) {
    this.context = context;
  }

  /** Returns the classes of the beans with {@code @ConfigurationProperties}, and creates none. */
  public List<BindTarget> propertiesBeans() {
    ConfigurableListableBeanFactory factory = context.getBeanFactory();
    List<BindTarget> targets = new ArrayList<>();
    for (String name : factory.getBeanDefinitionNames()) {
      BeanDefinition definition = factory.getMergedBeanDefinition(name);
      boolean isProxy = factory.containsBeanDefinition(ScopedProxyUtils.getTargetBeanName(name));
      Class<?> type = definition.isAbstract() || isProxy ? null : factory.getType(name, false);
      ConfigurationProperties annotation = type == null ? null : annotationOf(name, definition);
      if (type != null && annotation != null) {
        boolean isImmutable =
            type.isRecord()
                || definition.getAttribute(BindMethod.class.getName()) == BindMethod.VALUE_OBJECT;
        targets.add(
            new BindTarget(
                this,
                ConfigurationPropertyName.of(annotation.prefix()),
                Bindable.of(ClassUtils.getUserClass(type))
                    .withBindMethod(isImmutable ? BindMethod.VALUE_OBJECT : BindMethod.JAVA_BEAN),
                annotation,
                factory.findAnnotationOnBean(name, Validated.class, false) != null));
      }
    }
    return targets;
  }

  ConversionService conversion() {
    return conversion.get();
  }

  Binder of(PropertyView view) {
    return binder(
        view,
        value -> value instanceof String text ? view.resolver().resolvePlaceholders(text) : value);
  }

  Binder withoutProperties() {
    return binder(List.of(), PlaceholdersResolver.NONE);
  }

  /**
   * Returns the checks that Spring Boot makes for a bean.
   *
   * @param own the object, if it validates itself
   */
  BindHandler validation(
      ConfigurationProperties annotation, boolean isValidated, @Nullable Validator own) {
    List<Validator> validators = new ArrayList<>(isValidated ? beanValidation.get() : List.of());
    if (own != null) {
      validators.add(own);
    }
    if (context.containsBean(EnableConfigurationProperties.VALIDATOR_BEAN_NAME)) {
      validators.add(
          context.getBean(EnableConfigurationProperties.VALIDATOR_BEAN_NAME, Validator.class));
    }
    BindHandler handler =
        annotation.ignoreUnknownFields()
            ? BindHandler.DEFAULT
            : new NoUnboundElementsBindHandler(
                BindHandler.DEFAULT, new UnboundElementsSourceFilter());
    return validators.isEmpty()
        ? handler
        : new ValidationBindHandler(handler, validators.toArray(Validator[]::new));
  }

  BindHandler advised(BindHandler handler) {
    BindHandler advised = handler;
    for (ConfigurationPropertiesBindHandlerAdvisor advisor : advisors.get()) {
      advised = advisor.apply(advised);
    }
    return advised;
  }

  private Binder binder(
      Iterable<ConfigurationPropertySource> sources, PlaceholdersResolver resolver) {
    List<ConversionService> services = new ArrayList<>(List.of(conversion.get()));
    String own = ConfigurableApplicationContext.CONVERSION_SERVICE_BEAN_NAME;
    if (context.getBeanFactory().getSingleton(own) instanceof ConversionService service) {
      services.addFirst(service);
    }
    return new Binder(
        sources, resolver, services, context.getBeanFactory()::copyRegisteredEditorsTo, null, null);
  }

  /** As in Spring Boot, the annotation of a {@code @Bean} method wins against that of the class. */
  private @Nullable ConfigurationProperties annotationOf(String name, BeanDefinition definition) {
    Method method =
        definition instanceof RootBeanDefinition root ? root.getResolvedFactoryMethod() : null;
    ConfigurationProperties own =
        method == null
            ? null
            : AnnotatedElementUtils.findMergedAnnotation(method, ConfigurationProperties.class);
    return own != null
        ? own
        : context.getBeanFactory().findAnnotationOnBean(name, ConfigurationProperties.class, false);
  }

  private List<ConfigurationPropertiesBindHandlerAdvisor> findAdvisors() {
    return context
        .getBeanProvider(ConfigurationPropertiesBindHandlerAdvisor.class)
        .orderedStream()
        .toList();
  }

  private ConversionService createConversion() {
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
