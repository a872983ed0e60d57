package io.gossip.spring.message;

import io.gossip.spring.diagnostics.InvalidClusterMessageException;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.KeyDeserializer;
import tools.jackson.databind.ValueDeserializer;
import tools.jackson.databind.cfg.DateTimeFeature;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.jsontype.BasicPolymorphicTypeValidator;
import tools.jackson.databind.module.SimpleModule;

/**
 * The payload of a message: its record as JSON. It has a mapper of its own, because applications
 * with different settings must understand each other.
 */
final class MessageJson {

  private static final String NO_CLASSES = "A message must not name a class";

  private final JsonMapper mapper =
      JsonMapper.builder()
          .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
          .disable(DeserializationFeature.FAIL_ON_NULL_FOR_PRIMITIVES)
          .disable(DeserializationFeature.ACCEPT_FLOAT_AS_INT) // 1.99 would arrive as 1
          .disable(DateTimeFeature.ADJUST_DATES_TO_CONTEXT_TIME_ZONE)
          .enable(DateTimeFeature.WRITE_DATES_WITH_ZONE_ID)
          .polymorphicTypeValidator(BasicPolymorphicTypeValidator.builder().build()) // allows none
          .addModule(
              new SimpleModule()
                  .setDeserializerModifier(new NoOtherNumbers(this::toTree))
                  .addDeserializer(Class.class, new NoClass<>())
                  .addDeserializer(JavaType.class, new NoClass<>())
                  .addKeyDeserializer(Class.class, new NoClassAsKey()))
          .build();

  byte[] write(Object message) {
    try {
      byte[] payload = mapper.writeValueAsBytes(message);
      read(payload, message.getClass()); // fails here instead of in all applications
      return payload;
    } catch (JacksonException e) {
      InvalidClusterMessageException invalid =
          new InvalidClusterMessageException(
              message.getClass().getName()
                  + " cannot be written as JSON and read again: "
                  + e.getOriginalMessage(),
              "Use components such as strings, numbers, enums, times, records, lists and maps");
      invalid.initCause(e);
      throw invalid;
    }
  }

  Object read(byte[] payload, Class<?> type) {
    Object message = mapper.readValue(payload, type);
    if (message == null) {
      throw new IllegalArgumentException("the payload must be a JSON object, but was null");
    }
    return message;
  }

  private JsonNode toTree(Object value) {
    return mapper.valueToTree(value);
  }

  private static final class NoClass<T> extends ValueDeserializer<T> {
    @Override
    public T deserialize(JsonParser parser, DeserializationContext context) {
      return context.reportInputMismatch(Class.class, NO_CLASSES);
    }
  }

  private static final class NoClassAsKey extends KeyDeserializer {
    @Override
    public Object deserializeKey(String key, DeserializationContext context) {
      return context.reportInputMismatch(Class.class, NO_CLASSES);
    }
  }
}
