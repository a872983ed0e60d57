package io.gossip.spring.settings.binding;

import io.gossip.spring.settings.binding.BindTargets.PropertiesBean;
import java.util.Map;
import java.util.Objects;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.ConfigurationPropertiesBindHandlerAdvisor;
import org.springframework.boot.context.properties.bind.BindConstructorProvider;
import org.springframework.boot.context.properties.bind.BindException;
import org.springframework.boot.context.properties.bind.BindHandler;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.bind.handler.IgnoreErrorsBindHandler;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.core.annotation.MergedAnnotation;
import org.springframework.validation.Validator;
import org.springframework.validation.annotation.Validated;

/** Binds and validates new objects that are no beans, as Spring Boot does with properties beans. */
public record WholeObjects(TrialBinding trial) {

  /** Describes the objects of a type like a bean, so that values can be tried for them. */
  public static PropertiesBean target(ConfigurationPropertyName prefix, Class<?> type) {
    return new PropertiesBean(
        "handle " + type.getSimpleName() + " of " + prefix,
        prefix,
        type,
        Objects.requireNonNullElseGet(
            AnnotatedElementUtils.findMergedAnnotation(type, ConfigurationProperties.class),
            () -> MergedAnnotation.of(ConfigurationProperties.class, Map.of()).synthesize()),
        AnnotatedElementUtils.hasAnnotation(type, Validated.class),
        BindConstructorProvider.DEFAULT.getBindConstructor(type, false) != null,
        false);
  }

  /** Returns an object with the present properties, or throws a {@code BindException}. */
  public Object bind(PropertiesBean target) {
    return bind(target, trial.binder());
  }

  boolean canBind(PropertiesBean target, Binder binder) {
    try {
      bind(target, binder);
      return true;
    } catch (BindException e) {
      return false;
    }
  }

  private Object bind(PropertiesBean target, Binder binder) {
    Object object = bind(target, binder, trial.validation(target, null));
    return object instanceof Validator own
        ? bind(target, binder, trial.validation(target, own))
        : object;
  }

  private Object bind(PropertiesBean target, Binder binder, BindHandler validation) {
    BindHandler handler =
        target.annotation().ignoreInvalidFields()
            ? new IgnoreErrorsBindHandler(validation)
            : validation;
    for (ConfigurationPropertiesBindHandlerAdvisor advisor :
        trial
            .context
            .getBeanProvider(ConfigurationPropertiesBindHandlerAdvisor.class)
            .orderedStream()
            .toList()) {
      handler = advisor.apply(handler);
    }
    return binder.bindOrCreate(target.prefix(), Bindable.of(target.type()), handler);
  }
}
