package io.gossip.spring.settings.binding;

import io.gossip.spring.settings.binding.BindTargets.PropertiesBean;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.BeanUtils;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.context.properties.bind.BindMethod;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.core.env.PropertyResolver;
import org.springframework.core.env.PropertySources;
import org.springframework.core.env.PropertySourcesPropertyResolver;
import org.springframework.objenesis.SpringObjenesis;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;
import org.springframework.util.StringUtils;
import org.springframework.util.function.SingletonSupplier;

/** Makes the copies of one properties bean on which values are tried. */
final class TrialCopies {

  private static final Logger log = LoggerFactory.getLogger(TrialCopies.class);

  /** Whether a copy can be built and filled like the bean itself, without any lasting effect. */
  final boolean areComplete;

  final boolean haveSafeSetters;
  private final PropertiesBean bean;
  private final ConfigurableListableBeanFactory factory;

  TrialCopies(PropertiesBean bean, ConfigurableListableBeanFactory factory, Inspection inspection) {
    this.bean = bean;
    this.factory = factory;
    haveSafeSetters =
        !setsStaticField(bean.type())
            && !inspection.hasLastingEffect(bean.type(), Inspection.Code.SETTERS);
    areComplete =
        haveSafeSetters
            && !bean.needsArguments()
            && (bean.isImmutable()
                || (!inspection.hasLastingEffect(bean.type(), Inspection.Code.CONSTRUCTORS)
                    && !SharedDefaults.existIn(bean.type())));
  }

  /** Returns a new copy. A complete one has its {@code @Value} fields from these sources. */
  Bindable<?> create(PropertySources sources) {
    return create(bean.type(), sources);
  }

  private <T> Bindable<T> create(Class<T> type, PropertySources sources) {
    if (areComplete && (bean.isImmutable() || Modifier.isAbstract(type.getModifiers()))) {
      return Bindable.of(type);
    }
    Supplier<T> copy =
        () ->
            areComplete
                ? inject(BeanUtils.instantiateClass(type), sources)
                : new SpringObjenesis().newInstance(type);
    return Bindable.of(type)
        .withSuppliedValue(SingletonSupplier.of(copy))
        .withBindMethod(BindMethod.JAVA_BEAN);
  }

  private <T> T inject(T copy, PropertySources sources) {
    PropertyResolver resolver = new PropertySourcesPropertyResolver(sources);
    ReflectionUtils.doWithFields(
        copy.getClass(),
        field -> inject(copy, field, resolver),
        field ->
            field.isAnnotationPresent(Value.class) && !Modifier.isStatic(field.getModifiers()));
    return copy;
  }

  private void inject(Object copy, Field field, PropertyResolver resolver) {
    try {
      String text = resolver.resolveRequiredPlaceholders(field.getAnnotation(Value.class).value());
      if (!text.contains("#{")) { // an expression can do anything
        ReflectionUtils.makeAccessible(field);
        ReflectionUtils.setField(
            field,
            copy,
            factory.getTypeConverter().convertIfNecessary(text, field.getType(), field));
      }
    } catch (RuntimeException e) {
      log.debug("A copy of bean {} lacks {}", bean.name(), field.getName(), e);
    }
  }

  /** Such a setter would change the real bean, also if it only fills a static collection. */
  private static boolean setsStaticField(Class<?> type) {
    return Stream.of(type.getDeclaredFields())
        .anyMatch(field ->
            Modifier.isStatic(field.getModifiers())
                && ClassUtils.hasAtLeastOneMethodWithName(
                    type, "set" + StringUtils.capitalize(field.getName())));
  }
}
