package io.gossip.compatibility;

import static org.awaitility.Awaitility.await;

import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tag;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.lang.reflect.Method;
import java.lang.reflect.Parameter;
import java.net.URI;
import java.net.URL;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.stream.Stream;
import org.springframework.aot.hint.annotation.RegisterReflectionForBinding;
import org.springframework.boot.actuate.endpoint.annotation.DeleteOperation;
import org.springframework.boot.actuate.endpoint.annotation.Endpoint;
import org.springframework.boot.actuate.endpoint.annotation.EndpointExtension;
import org.springframework.boot.actuate.endpoint.annotation.ReadOperation;
import org.springframework.boot.actuate.endpoint.annotation.WriteOperation;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.annotation.MergedAnnotations;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * What operators and event listeners can rely on, as read from running applications: one item a
 * line.
 */
final class Contract {

  /** The beginning of each printed line. */
  static final String PREFIX = "contract: ";

  private static final String METADATA = "META-INF/spring-configuration-metadata.json";

  /**
   * The tags whose values are names. They differ between clusters, so their values are not printed.
   */
  private static final Set<String> NAMING_TAGS = Set.of("cluster", "service");

  private final Set<String> contract = new ConcurrentSkipListSet<>();

  void print() {
    contract.forEach(line -> System.out.println(PREFIX + line));
  }

  /** Adds a part of the answer to a request of a caller that is no member. */
  void addRoute(String request, String part) {
    contract.add(request + " -> " + part);
  }

  /** Adds an event of the library; ignores all others. */
  void addEvent(Object event) {
    if (event.getClass().getName().startsWith("io.gossip.spring.")) {
      contract.add("event " + event.getClass().getSimpleName());
    }
  }

  void awaitEvent(String name) {
    await(name).until(() -> contract.contains("event " + name));
  }

  /** Reads an endpoint until its answers have had these fields, which are not there at once. */
  void awaitFields(ConfigurableApplicationContext application, String path, String... fields) {
    List<String> lines = Stream.of(fields).map(each -> fieldLine(endpointOf(path), each)).toList();
    await(lines.toString())
        .until(() -> {
          addAnswer(application, path);
          return contract.containsAll(lines);
        });
  }

  /** Adds the properties in the library's own metadata, except those that no longer work. */
  void addProperties() throws IOException {
    for (URL file : Collections.list(getClass().getClassLoader().getResources(METADATA))) {
      try (InputStream metadata = file.openStream()) {
        for (JsonNode property : JsonMapper.shared().readTree(metadata).path("properties")) {
          String name = property.path("name").asString();
          boolean works = !property.at("/deprecation/level").asString("").equals("error");
          if (name.contains("gossip") && works) {
            String type = property.path("type").asString("any");
            JsonNode value = property.path("defaultValue");
            contract.add(
                "property "
                    + name
                    + ": "
                    + type
                    + (value.isMissingNode() ? "" : ", default " + value));
          }
        }
      }
    }
  }

  /** Adds the parameters of each operation and all fields that its answers can have. */
  void addEndpoints(ConfigurableApplicationContext application) {
    for (Object bean : application.getBeansWithAnnotation(Endpoint.class).values()) {
      addOperations(bean.getClass(), bean.getClass());
    }
    for (Object bean : application.getBeansWithAnnotation(EndpointExtension.class).values()) {
      Class<?> type = bean.getClass();
      addOperations(
          MergedAnnotations.from(type).get(EndpointExtension.class).getClass("endpoint"), type);
    }
  }

  private void addOperations(Class<?> endpoint, Class<?> type) {
    String id = MergedAnnotations.from(endpoint).get(Endpoint.class).getString("id");
    if (id.startsWith("gossip")) {
      Arrays.stream(type.getDeclaredMethods()).forEach(method -> addOperation(id, method));
    }
  }

  private void addOperation(String id, Method method) {
    if (method.isAnnotationPresent(ReadOperation.class)) {
      addParameters("GET " + id, method);
      AnswerFields.of(method.getGenericReturnType()).forEach(each -> addField(id, each));
      RegisterReflectionForBinding hidden =
          method.getAnnotation(RegisterReflectionForBinding.class);
      if (hidden != null) { // the type of an answer that the return type does not name
        for (Class<?> type : hidden.value()) {
          AnswerFields.of(type).forEach(each -> addField(id, each));
        }
      }
    } else if (method.isAnnotationPresent(WriteOperation.class)) {
      addParameters("POST " + id, method);
    } else if (method.isAnnotationPresent(DeleteOperation.class)) {
      addParameters("DELETE " + id, method);
    }
  }

  private void addParameters(String operation, Method method) {
    for (Parameter parameter : method.getParameters()) {
      contract.add("endpoint " + operation + ", parameter " + parameter.getName());
    }
  }

  void addAnswer(ConfigurableApplicationContext application, String path) {
    String port = application.getEnvironment().getRequiredProperty("local.server.port");
    URI address = URI.create("http://127.0.0.1:" + port + "/actuator/" + path);
    try (InputStream answer = address.toURL().openStream()) {
      addAnswer(endpointOf(path), JsonMapper.shared().readTree(answer));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Adds the fields of an answer that is not that of a plain GET. */
  void addAnswer(String endpoint, JsonNode answer) {
    AnswerFields.of(answer).forEach(each -> addField(endpoint, each));
  }

  private void addField(String endpoint, String field) {
    contract.add(fieldLine(endpoint, field));
  }

  /** Adds the meters whose names begin with this text. */
  void addMeters(MeterRegistry registry, String prefix) {
    for (Meter meter : new ArrayList<>(registry.getMeters())) {
      Meter.Id id = meter.getId();
      if (id.getName().startsWith(prefix)) {
        String unit = id.getBaseUnit() == null ? "no unit" : id.getBaseUnit();
        String line = "meter " + id.getName() + ": " + id.getType() + ", " + unit;
        contract.add(line);
        for (Tag tag : id.getTags()) {
          String value = NAMING_TAGS.contains(tag.getKey()) ? "" : " = " + tag.getValue();
          contract.add(line + ", tag " + tag.getKey() + value);
        }
      }
    }
  }

  private static String endpointOf(String path) {
    return path.replaceFirst("/.*", "");
  }

  private static String fieldLine(String endpoint, String field) {
    return "endpoint " + endpoint + ", field " + field;
  }
}
