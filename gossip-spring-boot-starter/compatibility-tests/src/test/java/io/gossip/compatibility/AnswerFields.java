package io.gossip.compatibility;

import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.util.Collection;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import tools.jackson.databind.JsonNode;

/** The fields of an endpoint's answer, each with its path and kind: {@code members[].id: text}. */
final class AnswerFields {

  private final Set<String> fields = new TreeSet<>();

  /** Returns the fields of an answer that an application has sent. */
  static Set<String> of(JsonNode answer) {
    AnswerFields all = new AnswerFields();
    all.add("", answer);
    return all.fields;
  }

  /**
   * Returns the fields that answers of this type can have, including fields that are missing in
   * some answers.
   */
  static Set<String> of(Type type) {
    AnswerFields all = new AnswerFields();
    all.add("", type);
    return all.fields;
  }

  private void add(String path, JsonNode value) {
    if (value.isObject()) {
      value.properties().forEach(each -> add(path + "." + each.getKey(), each.getValue()));
    } else if (value.isArray()) {
      value.forEach(each -> add(path + "[]", each));
    } else if (!value.isNull()) {
      add(path, value.isNumber() ? "number" : value.isBoolean() ? "boolean" : "text");
    }
  }

  private void add(String path, Type type) {
    if (type instanceof ParameterizedType generic && generic.getRawType() instanceof Class<?> raw) {
      Type[] arguments = generic.getActualTypeArguments();
      if (Collection.class.isAssignableFrom(raw)) {
        add(path + "[]", arguments[0]);
      } else if (Map.class.isAssignableFrom(raw)) {
        add(path + ".*", arguments[1]);
      }
    } else if (type instanceof Class<?> plain && plain.isRecord()) {
      for (RecordComponent component : plain.getRecordComponents()) {
        add(path + "." + component.getName(), component.getGenericType());
      }
    } else if (type instanceof Class<?> plain && plain != Object.class) {
      boolean number = Number.class.isAssignableFrom(plain) || plain.isPrimitive();
      boolean truth = plain == boolean.class || plain == Boolean.class;
      add(path, truth ? "boolean" : number ? "number" : "text");
    }
  }

  private void add(String path, String kind) {
    fields.add((path.startsWith(".") ? path.substring(1) : path) + ": " + kind);
  }
}
