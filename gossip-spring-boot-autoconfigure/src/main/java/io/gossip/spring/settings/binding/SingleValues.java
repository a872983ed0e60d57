package io.gossip.spring.settings.binding;

import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.BeanUtils;
import org.springframework.boot.context.properties.bind.BindContext;
import org.springframework.boot.context.properties.bind.BindException;
import org.springframework.boot.context.properties.bind.BindHandler;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.core.Conventions;
import org.springframework.core.convert.ConversionFailedException;
import org.springframework.validation.Errors;
import org.springframework.validation.MapBindingResult;
import org.springframework.validation.SmartValidator;
import org.springframework.validation.Validator;

/**
 * Checks the type and the constraints of each value by itself. It is for a copy whose constructor
 * has not run, so that its setters may fail with any value.
 */
record SingleValues(Class<?> type, List<Validator> validators, boolean callsSetters)
    implements BindHandler {

  private static final class BrokenConstraint extends RuntimeException {
    private static final long serialVersionUID = 1L;
  }

  @Override
  public <T> Bindable<T> onStart(
      ConfigurationPropertyName name, Bindable<T> target, BindContext context) {
    return callsSetters || context.getDepth() == 0
        ? target
        : Bindable.<T>of(target.getType()).withAnnotations(target.getAnnotations());
  }

  @Override
  public @Nullable Object onSuccess(
      ConfigurationPropertyName name, Bindable<?> target, BindContext context, Object result) {
    if (context.getDepth() == 1 && !isValid(name, result)) {
      throw new BrokenConstraint();
    }
    return callsSetters || context.getDepth() > 1 ? result : null;
  }

  @Override
  public @Nullable Object onFailure(
      ConfigurationPropertyName name, Bindable<?> target, BindContext context, Exception error)
      throws Exception {
    if (error instanceof ConversionFailedException
        || error instanceof BindException
        || error instanceof BrokenConstraint) {
      throw error;
    }
    return null;
  }

  private boolean isValid(ConfigurationPropertyName name, Object value) {
    String property =
        Conventions.attributeNameToPropertyName(
            name.getLastElement(ConfigurationPropertyName.Form.DASHED));
    Errors errors = new MapBindingResult(Map.of(), type.getSimpleName());
    for (Validator each : validators) {
      if (each instanceof SmartValidator single
          && each.supports(type)
          && BeanUtils.getPropertyDescriptor(type, property) != null) {
        single.validateValue(type, property, value, errors);
      }
    }
    return !errors.hasErrors();
  }
}
