package io.gossip.spring.settings.binding;

import io.gossip.spring.settings.binding.BindTargets.PropertiesBean;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.bind.BindException;
import org.springframework.boot.context.properties.bind.BindHandler;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.bind.UnboundConfigurationPropertiesException;
import org.springframework.boot.context.properties.bind.validation.BindValidationException;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.NestedExceptionUtils;
import org.springframework.core.convert.ConversionFailedException;
import org.springframework.core.convert.ConverterNotFoundException;
import org.springframework.core.env.MutablePropertySources;
import org.springframework.validation.FieldError;
import org.springframework.validation.ObjectError;
import org.springframework.validation.Validator;

/** Finds the values that one bean does not take. */
final class BeanTrial {
  private final TrialBinding trial;
  private final ConfigurableApplicationContext context;
  private final PropertiesBean bean;
  private final Map<String, String> values;
  private final Map<String, String> refusals;
  private final List<String> accepted = new ArrayList<>();

  BeanTrial(
      TrialBinding trial,
      PropertiesBean bean,
      Map<String, String> values,
      Map<String, String> refusals) {
    this.trial = trial;
    this.context = trial.context;
    this.bean = bean;
    this.values = values;
    this.refusals = refusals;
  }

  /** Adds the reasons for those of the keys that the bean refuses. */
  void run(List<String> keys) {
    if (bean.annotation().ignoreInvalidFields() && bind(List.of()) != null) {
      return; // its configuration has wrong values, which are no fault of a setting
    }
    List<String> open = new ArrayList<>(keys);
    open.removeAll(refusals.keySet());
    admit(open);
    if (open.removeAll(Set.copyOf(accepted)) && !open.isEmpty()) {
      admit(open); // a value may be valid only with one that came after it
    }
  }

  /** Tries the keys together; then without the one that cannot be converted, or else each half. */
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
          : " needs a value of type " + failed.getTargetType().getType().getSimpleName();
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
            && context.containsBean(ConfigurableApplicationContext.CONVERSION_SERVICE_BEAN_NAME))) {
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
    BindException failure = bind(trial.sourcesWith(tried, true));
    return failure != null || keys.size() < 2 ? failure : bind(trial.sourcesWith(tried, false));
  }

  private @Nullable BindException bind(MutablePropertySources sources) {
    Binder binder = trial.binder(sources);
    TrialCopies copies = trial.copiesOf(bean);
    try {
      if (!copies.areComplete) {
        binder.bind(
            bean.prefix(),
            copies.create(sources),
            withChecks(
                new SingleValues(
                    bean.type(),
                    bean.isValidated() ? trial.beanValidation() : List.of(),
                    copies.haveSafeSetters)));
        return null;
      }
      BindHandler checks = withChecks(trial.validation(bean, null));
      Object copy =
          bean.isImmutable()
              ? binder.bind(bean.prefix(), copies.create(sources), checks).orElse(null)
              : binder.bindOrCreate(bean.prefix(), copies.create(sources), checks);
      if (copy instanceof Validator own) {
        binder.bind(
            bean.prefix(),
            copies.create(sources),
            new EntriesFromCode(new ConfiguredTypes(trial.validation(bean, own))));
      }
      return null;
    } catch (BindException e) {
      return e;
    }
  }

  private BindHandler withChecks(BindHandler handler) {
    BindHandler ofValues = new ConfiguredTypes(new IgnoredValues(handler));
    return new EntriesFromCode(
        new ElementsFromCode(new DoubledEntries(ofValues, trial.conversion())));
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
}
