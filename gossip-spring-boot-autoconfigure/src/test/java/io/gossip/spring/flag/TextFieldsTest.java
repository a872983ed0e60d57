package io.gossip.spring.flag;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.openfeature.sdk.Value;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.springframework.boot.env.YamlPropertySourceLoader;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.env.StandardEnvironment;
import org.springframework.core.io.ByteArrayResource;

class TextFieldsTest {
  @Test
  void numberInQuotesIsAText() throws IOException {
    assertThat(flag("{ids: ['1001', '1002'], size: 3, limit: '${none:4}'}", Map.of()))
        .isEqualTo(Map.of("ids", List.of("1001", "1002"), "size", 3, "limit", 4));
  }

  @Test
  void whatReplacesATextIsATextToo() throws IOException {
    Map<String, Object> set =
        Map.of(
            "feature.app.version",
            "2.2",
            "feature.app.users",
            "ada,42",
            "feature.app.sizes",
            "5,6",
            "feature.app.rules[0].name",
            "7");

    assertThat(flag("{version: 2.1.0, users: [bob], sizes: [1], rules: [{name: all}]}", set))
        .isEqualTo(
            Map.of(
                "version",
                "2.2",
                "users",
                List.of("ada", "42"),
                "sizes",
                List.of(5, 6),
                "rules",
                List.of(Map.of("name", "7"))));
  }

  private static Map<String, Object> flag(String yaml, Map<String, Object> set) throws IOException {
    StandardEnvironment environment = new StandardEnvironment();
    environment.getPropertySources().addLast(new MapPropertySource("set", set));
    new YamlPropertySourceLoader()
        .load("application.yml", new ByteArrayResource(("feature.app: " + yaml).getBytes(UTF_8)))
        .forEach(environment.getPropertySources()::addLast);
    return new GossipFlagProvider(environment)
        .getObjectEvaluation("app", new Value(), null)
        .getValue()
        .asStructure()
        .asObjectMap();
  }
}
