package io.gossip.spring.settings.binding;

import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.aop.scope.ScopedProxyUtils;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.BindMethod;
import org.springframework.boot.context.properties.bind.Name;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.core.env.ConfigurablePropertyResolver;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;
import org.springframework.util.StringUtils;
import org.springframework.validation.annotation.Validated;

/** The beans of a context that properties are bound to. They are found without creating any. */
public final class BindTargets {

  /** A bean with {@code @ConfigurationProperties}. */
  public record PropertiesBean(
      String name,
      ConfigurationPropertyName prefix,
      Class<?> type,
      ConfigurationProperties annotation,
      boolean isValidated,
      boolean isImmutable,
      boolean isSingleton) {

    /** Returns whether only its own factory can make a working copy. */
    boolean needsArguments() {
      return !isImmutable
          && !Modifier.isAbstract(type.getModifiers())
          && Arrays.stream(type.getDeclaredConstructors())
              .allMatch(each -> each.getParameterCount() > 0);
    }

    /** Returns the last getter on the way to a property, by the declared types. */
    public @Nullable Method getterOf(ConfigurationPropertyName property) {
      Method getter = null;
      for (int i = prefix.getNumberOfElements(); i < property.getNumberOfElements(); i++) {
        String element = property.getElement(i, ConfigurationPropertyName.Form.UNIFORM);
        Method next =
            Arrays.stream((getter == null ? type : getter.getReturnType()).getMethods())
                .filter(each ->
                    each.getParameterCount() == 0
                        && Getters.propertyOf(each.getName()).equals(element))
                .findFirst()
                .orElse(null);
        if (next == null) {
          break;
        }
        getter = next;
      }
      return getter;
    }

    public boolean binds(ConfigurationPropertyName property) {
      return prefix.isAncestorOf(property);
    }

    /** Returns whether the class has a field or a setter for the first element after the prefix. */
    public boolean declares(ConfigurationPropertyName property) {
      if (!binds(property)) {
        return false;
      }
      String element =
          property.getElement(prefix.getNumberOfElements(), ConfigurationPropertyName.Form.UNIFORM);
      List<String> members = new ArrayList<>();
      ReflectionUtils.doWithFields(
          type,
          field ->
              members.add(
                  "set"
                      + (field.isAnnotationPresent(Name.class)
                          ? field.getAnnotation(Name.class).value()
                          : field.getName())));
      ReflectionUtils.doWithMethods(type, method -> members.add(method.getName()));
      return type.isInterface()
          || Map.class.isAssignableFrom(type)
          || members.stream()
              .anyMatch(
                  each -> StringUtils.deleteAny(each, "-_").equalsIgnoreCase("set" + element));
    }
  }

  private record Use(String bean, Injection injection) {}

  private static final Logger log = LoggerFactory.getLogger(BindTargets.class);

  public final List<PropertiesBean> beans = new ArrayList<>();
  private final Map<ConfigurationPropertyName, List<Use>> uses = new HashMap<>();

  /** Those whose properties depend on the values of others. */
  private final List<Use> nested = new ArrayList<>();

  private final List<BeanReference> references = new ArrayList<>();
  private final Set<String> withProperties = new HashSet<>();
  private final Set<ConfigurationPropertyName> fixed = new HashSet<>();

  private final List<Injection> inRequests = new ArrayList<>();
  private final List<Injection> inCode = new ArrayList<>();
  private final UndefinedBeans undefined;
  private final Inspection inspection;

  private final ConfigurablePropertyResolver environment;

  private final ConfigurableListableBeanFactory factory;

  BindTargets(
      ConfigurableListableBeanFactory factory,
      ConfigurablePropertyResolver environment,
      UndefinedBeans undefined,
      Inspection inspection) {
    this.inspection = inspection;
    this.undefined = undefined;
    this.environment = environment;
    this.factory = factory;
    for (String name : factory.getBeanDefinitionNames()) {
      Injections injections = new Injections(factory);
      try {
        inspect(name, injections);
      } catch (RuntimeException | LinkageError e) {
        log.debug("Settings are not checked against bean {}", name, e);
      }
      injections.atCreation.forEach(injection -> index(new Use(name, injection)));
      inRequests.addAll(injections.inRequests);
    }
  }

  /** Returns the texts of annotations that refer to a property. */
  public List<Injection> injectionsOf(ConfigurationPropertyName property) {
    return Stream.concat(
            usesOf(property).map(Use::injection),
            Stream.concat(inRequests.stream(), undefined.injections())
                .filter(each -> each.properties().anyMatch(property::equals)))
        .toList();
  }

  /** Returns these texts, and what code that reads the property with a type needs. */
  List<Injection> needsOf(ConfigurationPropertyName property) {
    return Stream.concat(
            injectionsOf(property).stream(),
            inCode.stream().filter(each -> each.properties().anyMatch(property::equals)))
        .toList();
  }

  /**
   * Returns the beans with such texts, and those whose expressions take the property from another
   * bean.
   */
  public List<String> injectedBeans(ConfigurationPropertyName property) {
    List<String> direct = usesOf(property).map(Use::bean).toList();
    Stream<BeanReference> indirect =
        references.stream()
            .filter(each ->
                direct.stream().anyMatch(each::isTo)
                    || beans.stream().anyMatch(bean -> each.reads(bean, property)));
    return Stream.concat(direct.stream(), indirect.map(BeanReference::reader))
        .distinct()
        .sorted()
        .toList();
  }

  /** Returns whether a bean is bound to properties, or has placeholders in its annotations. */
  public boolean takesProperties(String bean) {
    return withProperties.contains(bean);
  }

  /** Returns whether a property has become a part of the definition of a bean. */
  public boolean isFixed(ConfigurationPropertyName property) {
    return fixed.contains(property);
  }

  /** As in Spring Boot, the annotation of a {@code @Bean} method wins against that of the class. */
  public static @Nullable ConfigurationProperties annotationOf(
      ConfigurableListableBeanFactory factory, String name) {
    Method method =
        factory.getMergedBeanDefinition(name) instanceof RootBeanDefinition root
            ? root.getResolvedFactoryMethod()
            : null;
    ConfigurationProperties own =
        method == null
            ? null
            : AnnotatedElementUtils.findMergedAnnotation(method, ConfigurationProperties.class);
    return own != null
        ? own
        : factory.findAnnotationOnBean(name, ConfigurationProperties.class, false);
  }

  /** Returns whether a trial runs all the code that gets this property. */
  public boolean isOnlyInImmutableBeans(ConfigurationPropertyName property) {
    List<PropertiesBean> bound = beans.stream().filter(bean -> bean.declares(property)).toList();
    return !bound.isEmpty()
        && bound.stream().allMatch(PropertiesBean::isImmutable)
        && injectionsOf(property).isEmpty();
  }

  private Stream<Use> usesOf(ConfigurationPropertyName property) {
    return Stream.concat(
        uses.getOrDefault(property, List.of()).stream(),
        nested.stream()
            .map(use -> new Use(use.bean, use.injection.withWholeNames(environment)))
            .filter(use -> use.injection.properties().anyMatch(property::equals)));
  }

  private void index(Use use) {
    if (use.injection.properties().findAny().isPresent()) {
      withProperties.add(use.bean);
    }
    references.addAll(BeanReference.in(use.bean, use.injection.text()));
    use.injection
        .properties()
        .forEach(property -> uses.computeIfAbsent(property, any -> new ArrayList<>()).add(use));
    if (Placeholders.isNested(use.injection.text())) {
      nested.add(use);
    }
  }

  private void inspect(String name, Injections injections) {
    BeanDefinition definition = factory.getMergedBeanDefinition(name);
    Class<?> found = definition.isAbstract() ? null : factory.getType(name, false);
    if (found == null || factory.containsBeanDefinition(ScopedProxyUtils.getTargetBeanName(name))) {
      return;
    }
    Class<?> type = ClassUtils.getUserClass(found);
    FeignPlaceholders.injections(name, type).forEach(injections.atCreation::add);
    FeignPlaceholders.fixed(type).forEach(fixed::add);
    ConfigurationProperties annotation = annotationOf(factory, name);
    if (annotation != null) {
      withProperties.add(name);
      beans.add(
          new PropertiesBean(
              name,
              ConfigurationPropertyName.of(annotation.prefix()),
              type,
              annotation,
              factory.findAnnotationOnBean(name, Validated.class, false) != null,
              type.isRecord()
                  || definition.getAttribute(BindMethod.class.getName()) == BindMethod.VALUE_OBJECT,
              definition.isSingleton()));
    }
    if (definition instanceof RootBeanDefinition root && root.getResolvedFactoryMethod() != null) {
      injections.inspect(root.getResolvedFactoryMethod());
    }
    injections.inspectClass(type);
    inspection
        .lookUpsIn(type)
        .forEach(each -> inCode.add(Injection.of(each, environment.getConversionService())));
  }
}
