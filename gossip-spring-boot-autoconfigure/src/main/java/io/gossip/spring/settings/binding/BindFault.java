package io.gossip.spring.settings.binding;

import java.util.Comparator;
import java.util.List;
import org.springframework.boot.context.properties.bind.BindException;
import org.springframework.boot.context.properties.bind.UnboundConfigurationPropertiesException;
import org.springframework.boot.context.properties.bind.validation.BindValidationException;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.core.NestedExceptionUtils;
import org.springframework.core.convert.ConversionFailedException;
import org.springframework.core.convert.ConverterNotFoundException;
import org.springframework.validation.FieldError;
import org.springframework.validation.ObjectError;

/** Where the binding of an object has failed, and why. Its sentences never contain a value. */
record BindFault(BindException failure, ConfigurationPropertyName prefix, Class<?> type) {

  boolean lacksConverter() {
    return failure.getCause() instanceof ConverterNotFoundException;
  }

  /** Returns whether the failure names this property, or a part of the object that has it. */
  boolean isAt(ConfigurationPropertyName property) {
    ConfigurationPropertyName failed = failure.getName();
    return failed.equals(property)
        || (!failed.equals(prefix) && failed.isAncestorOf(property))
        || brokenRules().stream().anyMatch(rule -> isAt(rule, property));
  }

  /**
   * Returns the reason for which a key is refused.
   *
   * @param isMissing whether the key is deleted, and has no configured value
   */
  String reason(String key, boolean isMissing) {
    if (isMissing) {
      return key
          + " cannot be deleted, because "
          + type.getSimpleName()
          + " has no default that fits: set another value, or configure one";
    }
    return key
        + switch (failure.getCause()) {
          case ConversionFailedException e when e.getCause() instanceof IgnoredValues.HasParts ->
              " is a map or an object: set each of its entries under its own key";
          case ConversionFailedException e ->
              " needs a value of type " + e.getTargetType().getType().getSimpleName();
          case DamagedEntry e -> e.getMessage();
          case UnboundConfigurationPropertiesException _ when !failure.getName().equals(prefix) ->
              " is one element of a list: set the whole list, with commas between the elements";
          case null, default ->
              " is refused by "
                  + type.getSimpleName()
                  + " ("
                  + rule(SettingKeys.parse(key))
                  + "): send a value that this class accepts";
        };
  }

  private String rule(ConfigurationPropertyName property) {
    return brokenRules().stream()
        .min(Comparator.comparing(rule -> !isAt(rule, property)))
        .map(ObjectError::getCode)
        .orElse(NestedExceptionUtils.getMostSpecificCause(failure).getClass().getSimpleName());
  }

  private List<ObjectError> brokenRules() {
    return failure.getCause() instanceof BindValidationException invalid
        ? invalid.getValidationErrors().getAllErrors()
        : List.of();
  }

  private static boolean isAt(ObjectError rule, ConfigurationPropertyName property) {
    return rule instanceof FieldError field
        && SettingKeys.parse(rule.getObjectName() + "." + field.getField()).equals(property);
  }
}
