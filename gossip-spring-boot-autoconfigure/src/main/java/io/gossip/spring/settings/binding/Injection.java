package io.gossip.spring.settings.binding;

import java.lang.annotation.Annotation;
import java.lang.reflect.Parameter;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.annotation.AnnotationUtils;
import org.springframework.core.convert.ConversionService;
import org.springframework.core.convert.support.DefaultConversionService;
import org.springframework.core.env.PropertyResolver;
import org.springframework.format.datetime.standard.DurationFormatterUtils;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.scheduling.support.CronExpression;
import org.springframework.util.Assert;
import org.springframework.util.ClassUtils;
import org.springframework.util.StringUtils;

/**
 * The text of an annotation that has placeholders.
 *
 * @param need what the resolved text has to be
 * @param reader throws if Spring could not use the resolved text
 */
public record Injection(String text, String need, Consumer<String> reader) {

  private static final Pattern LITERAL = Pattern.compile("-?\\d+(\\.\\d+)?|true|false");

  /** Returns the texts of a schedule. */
  static List<Injection> of(Scheduled task) {
    String pause = "a duration above 0";
    Consumer<String> positive =
        text -> Assert.isTrue(DurationFormatterUtils.detectAndParse(text).toNanos() > 0, pause);
    return List.of(
        new Injection(
            task.cron(),
            "a cron expression",
            text ->
                Assert.isTrue(
                    text.equals(Scheduled.CRON_DISABLED) || CronExpression.isValidExpression(text),
                    "cron")),
        new Injection(task.zone(), "a time zone", StringUtils::parseTimeZoneString),
        new Injection(
            task.initialDelayString(), "a duration", DurationFormatterUtils::detectAndParse),
        new Injection(task.fixedDelayString(), pause, positive),
        new Injection(task.fixedRateString(), pause, positive));
  }

  /** Returns the texts of an annotation such as {@code @KafkaListener}. */
  static List<Injection> ofListener(Annotation listener) {
    return AnnotationUtils.getAnnotationAttributes(listener).values().stream()
        .flatMap(value ->
            value instanceof String[] texts ? Stream.of(texts) : Stream.of(value.toString()))
        .map(Injection::ofText)
        .toList();
  }

  /**
   * Returns the default of a number or boolean in a request. The web may have its own converters
   * for other types.
   */
  static Stream<Injection> ofRequestDefault(Parameter parameter) {
    Class<?> type = parameter.getType();
    return Stream.of(parameter.getAnnotations())
        .filter(each ->
            ClassUtils.isPrimitiveOrWrapper(type)
                && each.annotationType().getName().startsWith("org.springframework.web.bind."))
        .map(each ->
            String.valueOf(AnnotationUtils.getAnnotationAttributes(each).get("defaultValue")))
        .filter(text -> text.contains("${"))
        .map(text ->
            new Injection(
                text,
                "a value of type " + type.getSimpleName(),
                value -> DefaultConversionService.getSharedInstance().convert(value, type)));
  }

  /** Returns the placeholder that would read the same as this code. */
  static Injection of(Inspection.LookUp lookUp, ConversionService conversion) {
    return new Injection(
        "${" + lookUp.key() + (lookUp.isRequired() ? "}" : ":#{null}}"),
        "a value of type " + lookUp.type().getSimpleName(),
        text -> Assert.isTrue(conversion.convert(text, lookUp.type()) != null, "it is empty"));
  }

  /** Returns one that takes any value. */
  static Injection ofText(String text) {
    return new Injection(text, "a text", any -> {});
  }

  /** Returns this with the placeholders resolved that are parts of names. */
  Injection withWholeNames(PropertyResolver environment) {
    return new Injection(Placeholders.withWholeNames(text, environment), need, reader);
  }

  /** Returns the properties that the text refers to. */
  Stream<ConfigurationPropertyName> properties() {
    return Placeholders.namesIn(text);
  }

  /**
   * Returns whether Spring resolves the text without this value, although the environment has it.
   */
  public boolean misses(String value, ConfigurableApplicationContext context) {
    try {
      String actual =
          Objects.toString(context.getBeanFactory().resolveEmbeddedValue(text), "").strip();
      return !actual.equals(text) // no configurer has the usual prefix
          && !actual.equals(context.getEnvironment().resolvePlaceholders(text).strip())
          && (properties().count() == 1 || !actual.contains(value.strip()));
    } catch (IllegalArgumentException unresolved) {
      return false; // such a bean cannot be built at all
    }
  }

  /** Returns whether a placeholder for this property is left unresolved. */
  boolean lacks(ConfigurationPropertyName property, UnaryOperator<String> resolver) {
    return new Injection(resolver.apply(text), need, reader)
        .properties()
        .anyMatch(property::equals);
  }

  /**
   * Returns what a value has to be; {@code null} if it is good.
   *
   * @param property the one of {@link #properties} that changes with the value
   * @param resolver resolves placeholders with the value
   */
  @Nullable String check(
      ConfigurationPropertyName property, String value, UnaryOperator<String> resolver) {
    String literal = checkInExpression(property, value);
    if (literal != null) {
      return literal;
    }
    try {
      String resolved = resolver.apply(text);
      if (resolved.contains("#{") && !text.contains("#{") && !LITERAL.matcher(value).matches()) {
        return "a number, true or false, because the configuration uses it in an expression";
      }
      if (!resolved.contains("${") && !resolved.contains("#{")) {
        reader.accept(resolved);
      }
      return null;
    } catch (RuntimeException e) {
      return need;
    }
  }

  /**
   * Spring puts the value into the expression before it parses that, so the value could be code.
   */
  private @Nullable String checkInExpression(ConfigurationPropertyName property, String value) {
    for (MatchResult used : Placeholders.REFERENCE.matcher(text).results().toList()) {
      int start = text.lastIndexOf("#{", used.start());
      if (start >= 0 && SettingKeys.parse(used.group(1)).equals(property)) {
        boolean isQuoted =
            StringUtils.countOccurrencesOf(text.substring(start, used.start()), "'") % 2 == 1;
        if (isQuoted ? value.contains("'") : !LITERAL.matcher(value).matches()) {
          return (isQuoted ? "a text without apostrophes" : "a number, true or false")
              + ", because a bean uses it in an expression";
        }
      }
    }
    return null;
  }
}
