package io.gossip.spring.flag;

import static io.gossip.spring.flag.FlagProperty.PREFIX;

import dev.openfeature.sdk.ErrorCode;
import dev.openfeature.sdk.EvaluationContext;
import dev.openfeature.sdk.EventProvider;
import dev.openfeature.sdk.Metadata;
import dev.openfeature.sdk.ProviderEvaluation;
import dev.openfeature.sdk.ProviderEventDetails;
import dev.openfeature.sdk.Reason;
import dev.openfeature.sdk.Value;
import io.gossip.spring.support.beans.PropertyNames;
import io.gossip.spring.support.beans.PropertyView;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.source.ConfigurationProperty;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.context.properties.source.ConfigurationPropertySource;
import org.springframework.boot.context.properties.source.IterableConfigurationPropertySource;
import org.springframework.core.env.Environment;
import org.springframework.util.StringUtils;

/**
 * The OpenFeature provider for the properties {@code feature.*}. It reads them at each evaluation:
 * files give the defaults, and the settings of the cluster overrule them. Thread-safe.
 */
public final class GossipFlagProvider extends EventProvider {

  final FlagReads reads = new FlagReads();

  private final PropertyView view;
  private Map<String, String> reported;

  /** Creates a provider for the flags of this environment. */
  public GossipFlagProvider(Environment environment) {
    this.view = PropertyView.of(environment);
    this.reported = texts();
  }

  @Override
  public Metadata getMetadata() {
    return () -> "gossip";
  }

  @Override
  public ProviderEvaluation<Boolean> getBooleanEvaluation(
      String key, Boolean fallback, @Nullable EvaluationContext context) {
    FlagProperty property = property(key);
    String text = text(property, FlagKind.SWITCH);
    String targetingKey = context == null ? null : context.getTargetingKey();
    property
        .names()
        .forEach(name -> reads.noteTargetingKey(name, StringUtils.hasLength(targetingKey)));
    return text != null && text.strip().endsWith("%")
        ? split(key, text.strip(), fallback, targetingKey)
        : typed(key, text, fallback, FlagValues::toBoolean, "true, false or a percentage");
  }

  @Override
  public ProviderEvaluation<String> getStringEvaluation(
      String key, String fallback, @Nullable EvaluationContext context) {
    return typed(key, text(key, FlagKind.TEXT), fallback, text -> text, "a text");
  }

  @Override
  public ProviderEvaluation<Integer> getIntegerEvaluation(
      String key, Integer fallback, @Nullable EvaluationContext context) {
    return typed(
        key,
        text(key, FlagKind.INTEGER),
        fallback,
        FlagValues::toInteger,
        "a whole number of 32 bits");
  }

  @Override
  public ProviderEvaluation<Long> getLongEvaluation(
      String key, Long fallback, @Nullable EvaluationContext context) {
    return typed(
        key, text(key, FlagKind.LONG), fallback, FlagValues::toLong, "a whole number of 64 bits");
  }

  @Override
  public ProviderEvaluation<Double> getDoubleEvaluation(
      String key, Double fallback, @Nullable EvaluationContext context) {
    return typed(key, text(key, FlagKind.NUMBER), fallback, FlagValues::toDouble, "a number");
  }

  @Override
  public ProviderEvaluation<Value> getObjectEvaluation(
      String key, Value fallback, @Nullable EvaluationContext context) {
    FlagProperty property = property(key);
    Object structure = property.structure();
    if (structure != null) {
      reads.note(property.name, structure instanceof Map ? FlagKind.OBJECT : FlagKind.LIST, null);
    }
    return structure == null
        ? typed(key, text(key, FlagKind.TEXT), fallback, any -> null, "a list or nested properties")
        : constant(FlagValues.toValue(structure, leaf -> isOn(leaf, context)));
  }

  /** Tells the handlers of OpenFeature which flags have changed since the last call, if any. */
  public synchronized void reportChanges() {
    Map<String, String> now = texts();
    Set<String> keys = new TreeSet<>(now.keySet());
    keys.addAll(reported.keySet());
    keys.removeIf(key -> Objects.equals(now.get(key), reported.get(key)));
    reported = now;
    for (String key : List.copyOf(keys)) { // an object changes with each of its fields
      for (int dot = key.indexOf('.'); dot > 0; dot = key.indexOf('.', dot + 1)) {
        keys.add(key.substring(0, dot));
      }
    }
    if (!keys.isEmpty()) {
      emitProviderConfigurationChanged(
          ProviderEventDetails.builder().flagsChanged(List.copyOf(keys)).build());
    }
  }

  /** Binds nothing, because an application may use the prefix for values of any kind. */
  private Map<String, String> texts() {
    ConfigurationPropertyName root = ConfigurationPropertyName.of(PREFIX);
    Map<ConfigurationPropertyName, String> winners = new HashMap<>();
    for (ConfigurationPropertySource source : view) {
      if (source instanceof IterableConfigurationPropertySource names) {
        for (ConfigurationPropertyName name : names) {
          ConfigurationProperty property =
              root.isAncestorOf(name) ? source.getConfigurationProperty(name) : null;
          if (property != null) {
            winners.putIfAbsent(name, String.valueOf(property.getValue()));
          }
        }
      }
    }
    Map<String, String> texts = new HashMap<>();
    winners.forEach((name, text) -> texts.put(key(name), resolved(text)));
    return texts;
  }

  private static String key(ConfigurationPropertyName name) {
    return PropertyNames.asWritten(name, 1);
  }

  private @Nullable String text(String key, FlagKind kind) {
    return text(property(key), kind);
  }

  private @Nullable String text(FlagProperty property, FlagKind kind) {
    String text = property.text();
    property.names().forEach(name -> reads.note(name, kind, text));
    return text;
  }

  private String resolved(String text) {
    try {
      return view.resolver().resolvePlaceholders(text);
    } catch (IllegalArgumentException circular) {
      return text;
    }
  }

  private FlagProperty property(String key) {
    return new FlagProperty(view, key);
  }

  private <T> ProviderEvaluation<T> typed(
      String key,
      @Nullable String text,
      T fallback,
      Function<String, @Nullable T> read,
      String type) {
    if (text == null) {
      return property(key).hasFields()
          ? error(key, fallback, ErrorCode.TYPE_MISMATCH, "must be " + type + ", but is an object")
          : error(key, fallback, ErrorCode.FLAG_NOT_FOUND, "is not set");
    }
    T value = read.apply(text);
    return value == null
        ? error(
            key, fallback, ErrorCode.TYPE_MISMATCH, "must be " + type + ", but was '" + text + "'")
        : constant(value);
  }

  private boolean isOn(PropertyTree.Leaf percentage, @Nullable EvaluationContext context) {
    return split(
            key(percentage.name()),
            percentage.text().strip(),
            Boolean.valueOf(percentage.configured().toString()),
            context == null ? null : context.getTargetingKey())
        .getValue();
  }

  private ProviderEvaluation<Boolean> split(
      String key, String text, Boolean fallback, @Nullable String targetingKey) {
    Percentage share = Percentage.parse(text);
    if (share == null) {
      return error(
          key,
          fallback,
          ErrorCode.PARSE_ERROR,
          "must be 0% to 100% with at most four decimals, but was '" + text + "'");
    }
    if (!share.splits()) {
      return constant(share.perMillion() > 0);
    }
    if (targetingKey == null || targetingKey.isEmpty()) {
      return error(
          key,
          fallback,
          ErrorCode.TARGETING_KEY_MISSING,
          "is " + text + ": pass a context with a targeting key, such as the id of the user");
    }
    return result(share.includes(property(key).storedKey(), targetingKey), Reason.SPLIT);
  }

  private static <T> ProviderEvaluation<T> constant(T value) {
    return result(value, Reason.STATIC);
  }

  private static <T> ProviderEvaluation<T> result(T value, Reason reason) {
    return ProviderEvaluation.<T>builder()
        .value(value)
        .variant(variant(value))
        .reason(reason.name())
        .build();
  }

  /** A property has no names for its values, so a single value is its own name. */
  private static @Nullable String variant(Object value) {
    if (value instanceof Boolean isOn) {
      return isOn ? "on" : "off";
    }
    return value instanceof Value ? null : value.toString();
  }

  private static <T> ProviderEvaluation<T> error(
      String key, T fallback, ErrorCode code, String problem) {
    return ProviderEvaluation.<T>builder()
        .value(fallback)
        .reason(Reason.ERROR.name())
        .errorCode(code)
        .errorMessage(PREFIX + '.' + key + ' ' + problem)
        .build();
  }
}
