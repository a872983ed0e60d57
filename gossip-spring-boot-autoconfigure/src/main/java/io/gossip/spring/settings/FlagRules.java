package io.gossip.spring.settings;

import io.gossip.spring.flag.FlagKind;
import io.gossip.spring.flag.FlagReads;
import io.gossip.spring.settings.binding.ListText;
import io.gossip.spring.settings.binding.SettingKeys;
import io.gossip.spring.support.beans.PropertyView;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.context.properties.source.ConfigurationProperty;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.util.StringUtils;

/** Keeps a flag from getting a value that its readers would replace by their defaults. */
final class FlagRules {

  private final ConfiguredValues configured;
  private final AcceptedValues accepted;
  private final LastGoodValues records;
  private final ConfigurableListableBeanFactory beans;

  FlagRules(ConfiguredValues configured, SettingsBinding binding) {
    this.configured = configured;
    this.accepted = binding.accepted;
    this.records = accepted.lastGood;
    this.beans = binding.application.getBeanFactory();
  }

  /**
   * Returns why a key must not change; {@code null} if it may.
   *
   * @param value {@code null} for a deletion
   * @param properties that of the key, and then those that refer to it
   * @param view the properties after the change
   */
  @Nullable String whyRefused(
      String key,
      @Nullable String value,
      List<ConfigurationPropertyName> properties,
      PropertyView view) {
    String own =
        value != null && ConfiguredValues.isFlag(properties.getFirst())
            ? need(key, value, accepted.modelOf(key))
            : null;
    if (own != null) {
      return key + " needs " + own;
    }
    for (ConfigurationPropertyName flag : properties.subList(1, properties.size())) {
      ConfigurationProperty text = ConfiguredValues.isFlag(flag) ? view.find(flag) : null;
      String need =
          text != null && text.getValue() instanceof String raw && raw.contains("${")
              ? need(flag.toString(), view.resolver().resolvePlaceholders(raw), null)
              : null;
      if (need != null) {
        return key + " is used by " + flag + ", which needs " + need;
      }
    }
    return null;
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
    Set<FlagKind> read = FlagReads.kindsOf(name, beans);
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
        .anyMatch(length -> FlagReads.kindsOf(name.chop(length), beans).contains(FlagKind.OBJECT));
  }
}
