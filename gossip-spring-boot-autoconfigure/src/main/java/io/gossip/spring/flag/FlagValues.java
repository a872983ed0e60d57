package io.gossip.spring.flag;

import dev.openfeature.sdk.Value;
import java.math.BigDecimal;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Gives types to the texts of properties. Each method returns {@code null} for another type. */
final class FlagValues {

  private static final Pattern NUMBER =
      Pattern.compile("[+-]?\\d{1,40}(\\.\\d{1,40})?([eE][+-]?\\d{1,3})?");

  private FlagValues() {}

  static @Nullable Boolean toBoolean(String text) {
    return switch (text.strip().toLowerCase(Locale.ROOT)) {
      case "true", "on", "yes" -> true;
      case "false", "off", "no" -> false;
      default -> null;
    };
  }

  static @Nullable Integer toInteger(String text) {
    return number(text, BigDecimal::intValueExact);
  }

  static @Nullable Long toLong(String text) {
    return number(text, BigDecimal::longValueExact);
  }

  static @Nullable Double toDouble(String text) {
    Double value = number(text, BigDecimal::doubleValue);
    return value == null || value.isInfinite() ? null : value;
  }

  /** Converts a part of a {@link PropertyTree}. The function decides a switch with a percentage. */
  static Value toValue(Object bound, Predicate<PropertyTree.Leaf> isOn) {
    if (bound instanceof List<?> list) {
      return new Value(list.stream().map(each -> toValue(each, isOn)).toList());
    }
    if (bound instanceof Map<?, ?> map) {
      Map<String, Value> fields = new LinkedHashMap<>();
      map.forEach((name, value) -> fields.put(name.toString(), toValue(value, isOn)));
      return new Value(StructureWithLongs.ifNeeded(fields));
    }
    PropertyTree.Leaf leaf = (PropertyTree.Leaf) bound;
    return leaf.isText() ? new Value(leaf.text()) : likeConfigured(leaf, isOn);
  }

  static boolean staysText(String text) {
    return leaf(text).isString();
  }

  /** What replaces a boolean or a number is one too, however it is written. */
  private static Value likeConfigured(PropertyTree.Leaf leaf, Predicate<PropertyTree.Leaf> isOn) {

    Value value = leaf(leaf.configured() instanceof Number ? leaf.text().strip() : leaf.text());
    if (leaf(leaf.configured().toString()).isBoolean() && FlagKind.SWITCH.accepts(leaf.text())) {
      return new Value(
          Objects.requireNonNullElseGet(toBoolean(leaf.text()), () -> isOn.test(leaf)));
    }
    Double number = toDouble(leaf.text());
    return leaf.configured() instanceof Number && !value.isNumber() && number != null
        ? new Value(number)
        : value;
  }

  /** {@code 007} and {@code 1.10} stay texts, because the number would lose a part of them. */
  private static Value leaf(String text) {
    return Stream.<@Nullable Object>of(
            toBoolean(text),
            toInteger(text),
            toLong(text),
            text.contains(".") ? toDouble(text) : null)
        .filter(typed -> typed != null && isWrittenAs(typed, text))
        .findFirst()
        .map(Value::objectToValue)
        .orElseGet(() -> new Value(text));
  }

  private static boolean isWrittenAs(Object typed, String text) {
    return typed.toString().equals(text)
        || (typed instanceof Double number
            && BigDecimal.valueOf(number).stripTrailingZeros().toPlainString().equals(text));
  }

  private static <T> @Nullable T number(String text, Function<BigDecimal, T> exact) {
    try {
      return NUMBER.matcher(text.strip()).matches()
          ? exact.apply(new BigDecimal(text.strip()))
          : null;
    } catch (ArithmeticException doesNotFit) {
      return null;
    }
  }
}
