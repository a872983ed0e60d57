package io.gossip.spring.node;

import static java.util.Comparator.comparing;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.spring.GeneratedTable;
import io.gossip.swim.SwimConfig;
import java.io.IOException;
import java.lang.reflect.RecordComponent;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.springframework.boot.convert.DurationStyle;
import org.springframework.core.io.ClassPathResource;
import org.springframework.util.ReflectionUtils;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Generates the tables of properties from the metadata that editors show. */
class ConfigurationPageTest {

  private static final String PAGE = "docs/reference/CONFIGURATION.md";
  private static final List<String> HEADINGS = List.of("property", "default", "meaning");

  private record Property(String name, String type, JsonNode usual, String description) {

    boolean isOfProtocol() {
      return name.startsWith("gossip.swim.");
    }

    List<String> row(String shownDefault) {
      // Markdown would take two stars for emphasis.
      return List.of("`" + name + "`", shownDefault, description.replace("*", "\\*"));
    }
  }

  @Test
  void thePageHasEachPropertyAsEditorsShowIt() throws IOException {
    List<List<String>> rows =
        properties()
            .filter(property -> !property.isOfProtocol())
            .map(property -> property.row(declaredDefault(property)))
            .toList();

    assertThat(rows).hasSizeGreaterThan(80);
    new GeneratedTable(PAGE, "properties").assertHas(HEADINGS, rows);
  }

  @Test
  void thePageHasEachSettingOfTheProtocolWithTheDefaultsOfTheEngine() throws IOException {
    List<List<String>> rows =
        properties()
            .filter(Property::isOfProtocol)
            .map(property -> property.row(defaultsOfProfiles(property)))
            .toList();

    assertThat(rows).hasSizeGreaterThan(20);
    new GeneratedTable(PAGE, "protocol").assertHas(HEADINGS, rows);
  }

  /** Returns nothing where the description tells the default, because it is no constant. */
  private static String declaredDefault(Property property) {
    JsonNode usual = property.usual();
    if (usual.isMissingNode() || property.description().contains("unless set")) {
      return "";
    }
    Stream<JsonNode> values = usual.isArray() ? usual.valueStream() : Stream.of(usual);
    return values.map(JsonNode::asString).collect(Collectors.joining(",", "`", "`"));
  }

  private static String defaultsOfProfiles(Property property) {
    String lan = valueIn(SwimConfig.lan(), property);
    String local = valueIn(SwimConfig.local(), property);
    String wan = valueIn(SwimConfig.wan(), property);
    return lan
        + (local.equals(lan) ? "" : "; local: " + local)
        + (wan.equals(lan) ? "" : "; wan: " + wan);
  }

  private static String valueIn(SwimConfig profile, Property property) {
    RecordComponent setting =
        Stream.of(SwimConfig.class.getRecordComponents())
            .filter(each -> SwimConfigs.property(each.getName()).equals(property.name()))
            .findAny()
            .orElseThrow();
    String value =
        switch (Objects.requireNonNull(
            ReflectionUtils.invokeMethod(setting.getAccessor(), profile))) {
          case Duration time -> DurationStyle.SIMPLE.print(time, largestWholeUnit(time));
          case Double number -> BigDecimal.valueOf(number).stripTrailingZeros().toPlainString();
          case Enum<?> constant -> constant.name().toLowerCase(Locale.ROOT).replace('_', '-');
          case Object other -> other.toString();
        };
    return "`" + value + (property.type().endsWith("DataSize") ? "B`" : "`");
  }

  private static ChronoUnit largestWholeUnit(Duration time) {
    return Stream.of(ChronoUnit.HOURS, ChronoUnit.MINUTES, ChronoUnit.SECONDS)
        .filter(unit -> time.truncatedTo(unit).equals(time))
        .findFirst()
        .orElse(ChronoUnit.MILLIS);
  }

  private static Stream<Property> properties() throws IOException {
    byte[] metadata =
        new ClassPathResource("META-INF/spring-configuration-metadata.json")
            .getContentAsByteArray();
    return JsonMapper.shared()
        .readTree(metadata)
        .path("properties")
        .valueStream()
        .map(each ->
            new Property(
                each.path("name").asString(),
                each.path("type").asString(),
                each.path("defaultValue"),
                each.path("description").asString("")))
        .filter(property -> property.name().startsWith("gossip."))
        .sorted(comparing(Property::name));
  }
}
