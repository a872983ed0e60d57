package io.gossip.spring.message;

import com.fasterxml.jackson.annotation.JsonFormat;
import java.time.Duration;
import java.time.temporal.TemporalAccessor;
import java.time.temporal.TemporalAmount;
import java.util.Calendar;
import java.util.Date;
import java.util.List;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.databind.BeanDescription;
import tools.jackson.databind.BeanProperty;
import tools.jackson.databind.DeserializationConfig;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ValueDeserializer;
import tools.jackson.databind.annotation.JsonSerialize;
import tools.jackson.databind.deser.ValueDeserializerModifier;
import tools.jackson.databind.deser.jdk.EnumDeserializer;
import tools.jackson.databind.deser.std.DelegatingDeserializer;

/**
 * Refuses a number for a time, an enum or a boolean, unless the record writes such a number itself.
 * Otherwise it comes from a version with another type, and its unit or meaning is not known.
 */
final class NoOtherNumbers extends ValueDeserializerModifier {

  private static final long serialVersionUID = 1L;

  private static final List<Class<?>> TYPES =
      List.of(
          TemporalAccessor.class,
          TemporalAmount.class,
          Date.class,
          Calendar.class,
          Boolean.class,
          boolean.class);

  private static final Pattern NUMBER = Pattern.compile("-?\\d+(\\.\\d+)?");

  private final transient Function<Object, JsonNode> writer;

  NoOtherNumbers(Function<Object, JsonNode> writer) {
    this.writer = writer;
  }

  @Override
  public ValueDeserializer<?> modifyDeserializer(
      DeserializationConfig config, BeanDescription.Supplier type, ValueDeserializer<?> usual) {
    return TYPES.stream().anyMatch(each -> each.isAssignableFrom(type.getBeanClass()))
        ? new Checked(usual)
        : usual;
  }

  /** An enum with a creator of its own decides by itself. */
  @Override
  public ValueDeserializer<?> modifyEnumDeserializer(
      DeserializationConfig config,
      JavaType enumType,
      BeanDescription.Supplier type,
      ValueDeserializer<?> usual) {
    return usual instanceof EnumDeserializer ? new Checked(usual) : usual;
  }

  private final class Checked extends DelegatingDeserializer {

    /** Whether the component has a pattern such as {@code yyyyMMdd}. */
    private final boolean takesDigits;

    Checked(ValueDeserializer<?> usual) {
      this(usual, false);
    }

    private Checked(ValueDeserializer<?> usual, boolean takesDigits) {
      super(usual);
      this.takesDigits = takesDigits;
    }

    @Override
    protected ValueDeserializer<?> newDelegatingInstance(ValueDeserializer<?> usual) {
      return new Checked(usual, takesDigits);
    }

    @Override
    public ValueDeserializer<?> createContextual(
        DeserializationContext context, @Nullable BeanProperty component) {
      ValueDeserializer<?> usual =
          context.handleSecondaryContextualization(
              _delegatee, component, context.constructType(handledType()));
      JsonFormat.Value format = findFormatOverrides(context, component, handledType());
      boolean isDeclared =
          format.getShape().isNumeric()
              || format.getShape() == JsonFormat.Shape.ARRAY
              || (format.hasPattern() && handledType() == Duration.class) // its unit
              || (component != null && component.getAnnotation(JsonSerialize.class) != null);
      return isDeclared ? usual : new Checked(usual, format.hasPattern());
    }

    @Override
    public @Nullable Object deserialize(JsonParser parser, DeserializationContext context) {
      JsonToken token = parser.currentToken();
      boolean isNumber =
          token.isNumeric()
              || (token == JsonToken.VALUE_STRING
                  && !takesDigits
                  && NUMBER.matcher(parser.getString()).matches());
      String number = isNumber ? parser.getString() : null;
      Object value = super.deserialize(parser, context);
      return number == null || (value != null && number.equals(writer.apply(value).asString("")))
          ? value
          : context.reportInputMismatch(
              this,
              "A number is no %s, unless @JsonFormat declares that form",
              handledType().getSimpleName());
    }
  }
}
