package io.gossip.spring.settings;

import io.gossip.spring.flag.FlagKind;
import io.gossip.spring.flag.FlagReads;
import io.gossip.spring.settings.binding.ListText;
import io.gossip.spring.settings.binding.SettingKeys;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.util.StringUtils;
import org.springframework.util.function.SingletonSupplier;

/** Keeps a flag from getting a value that its readers would replace by their defaults. */
final class FlagRules {

  private final ConfiguredValues configured;
  private final BoundContext context;
  private final LastGoodValues records;

  FlagRules(ConfiguredValues configured, BoundContext context, LastGoodValues records) {
    this.configured = configured;
    this.context = context;
    this.records = records;
  }

  /** Returns the reasons by key. */
  Map<String, String> refusals(
      Map<String, String> values, Function<String, @Nullable String> lastGood) {
    Map<String, String> refusals = new HashMap<>();
    values.forEach((key, value) -> {
      String need =
          ConfiguredValues.isFlag(SettingKeys.parse(key))
              ? need(key, value, lastGood.apply(key))
              : null;
      if (need != null) {
        refusals.put(key, key + " needs " + need);
      }
    });
    refuseThroughPlaceholders(values, refusals);
    return refusals;
  }

  private void refuseThroughPlaceholders(Map<String, String> values, Map<String, String> refusals) {
    Supplier<Binder> tried = SingletonSupplier.of(() -> context.trial.binderWith(values));
    Set<ConfigurationPropertyName> set =
        values.keySet().stream().map(SettingKeys::parse).collect(Collectors.toSet());
    context
        .affectedBy(values.keySet())
        .forEach((key, properties) -> {
          for (ConfigurationPropertyName flag : properties) {
            String value =
                ConfiguredValues.isFlag(flag) && !set.contains(flag)
                    ? tried.get().bind(flag, Bindable.of(String.class)).orElse(null)
                    : null;
            String need = value == null ? null : need(flag.toString(), value, null);
            if (need != null) {
              refusals.putIfAbsent(key, key + " is used by " + flag + ", which needs " + need);
            }
          }
        });
  }

  private @Nullable String need(String key, String value, @Nullable String lastGood) {
    ConfigurationPropertyName name = SettingKeys.parse(key);
    String inFile = configured.valueOf(name);
    String model = inFile == null ? lastGood : inFile;
    FlagKind kind = kindOf(model);
    if (!kind.accepts(value)) {
      return kind.need()
          + (inFile == null
              ? ", like its last value. For another kind of value, delete it first"
              : ", like its configured value");
    }
    if (inFile == null
        && lastGood != null
        && FlagKind.ofField(lastGood) == kind
        && FlagKind.ofField(value) != kind
        && (isInObject(name)
            || (name.getNumberOfElements() > 2 && records.isRefused(key, value)))) {
      return needOfField(kind)
          + ", or it would get another type in its object. For other values, configure this field, or delete it first";
    }
    Set<FlagKind> read = FlagReads.kindsOf(name, context.context.getBeanFactory());
    String ofList = needOfList(name, value, read.contains(FlagKind.LIST));
    if (ofList != null) {
      return ofList;
    }
    return read.isEmpty()
        ? needOfOtherMembers(key, value, model)
        : needOfReaders(name, value, kind, read);
  }

  private @Nullable String needOfReaders(
      ConfigurationPropertyName name, String value, FlagKind kind, Set<FlagKind> read) {
    if (read.contains(FlagKind.LIST) && configured.isList(name)) {
      return null;
    }
    boolean isStructure = read.contains(FlagKind.LIST) || read.contains(FlagKind.OBJECT);
    if (isStructure || (read.size() > 1 && kind != FlagKind.TEXT)) {
      read.remove(FlagKind.TEXT); // any value may also be shown as a text
    }
    if (read.contains(FlagKind.INTEGER)) {
      read.remove(FlagKind.NUMBER); // a whole number suits both
    }
    return read.stream().anyMatch(each -> each.accepts(value))
        ? null
        : read.iterator().next().need() + ", because the application reads it as that";
  }

  /** Before its first read, a member relies on those that have read the flag. */
  private @Nullable String needOfOtherMembers(String key, String value, @Nullable String model) {
    ConfigurationPropertyName name = SettingKeys.parse(key);
    if (model == null
        && !FlagKind.OBJECT.accepts(value)
        && (records.isRefused(key, value) || isInObject(name))
        && configured.hasFields(name)) {
      return FlagKind.OBJECT.need() + ", like its configured value";
    }
    return Stream.of(FlagKind.INTEGER, FlagKind.LIST)
        .filter(each -> model != null && each.accepts(model) && !each.accepts(value))
        .filter(each ->
            each == FlagKind.LIST ? !configured.isList(name) : kindOf(model) == FlagKind.NUMBER)
        .filter(each -> records.isRefused(key, value))
        .map(each -> each.need() + ", because another member has refused this value")
        .findFirst()
        .orElse(null);
  }

  private @Nullable String needOfList(
      ConfigurationPropertyName name, String value, boolean isReadAsList) {
    List<Object> elements = configured.elementsOf(name);
    if ((isReadAsList || !elements.isEmpty()) && ListText.hasBrackets(value)) {
      return ListText.NEED;
    }
    boolean areNumbers =
        !elements.isEmpty() && elements.stream().allMatch(Number.class::isInstance);
    return areNumbers
            && Stream.of(StringUtils.commaDelimitedListToStringArray(value))
                .anyMatch(each -> FlagKind.ofField(each.trim()) != FlagKind.NUMBER)
        ? "numbers in their shortest form with commas between them, like its configured list"
        : null;
  }

  private static String needOfField(FlagKind kind) {
    return switch (kind) {
      case SWITCH -> "true or false";
      case NUMBER -> "a number in its shortest form, such as 2.5";
      default -> "a text that is no number or boolean";
    };
  }

  private static FlagKind kindOf(@Nullable String model) {
    return model == null ? FlagKind.TEXT : FlagKind.of(model);
  }

  private boolean isInObject(ConfigurationPropertyName name) {
    return IntStream.range(2, name.getNumberOfElements())
        .anyMatch(length ->
            FlagReads.kindsOf(name.chop(length), context.context.getBeanFactory())
                .contains(FlagKind.OBJECT));
  }
}
