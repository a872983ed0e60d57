package io.gossip.spring.diagnostics;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.gossip.setting.SettingRefusedException;
import io.gossip.spring.autoconfigure.GossipAutoConfiguration;
import io.gossip.spring.autoconfigure.GossipNumbersAutoConfiguration;
import io.gossip.spring.autoconfigure.GossipRevocationAutoConfiguration;
import io.gossip.spring.autoconfigure.GossipSettingsAutoConfiguration;
import io.gossip.spring.settings.ClusterSettings;
import io.gossip.spring.settings.SettingsChangedEvent;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.diagnostics.FailureAnalysis;
import org.springframework.boot.diagnostics.FailureAnalyzer;
import org.springframework.boot.logging.LogLevel;
import org.springframework.boot.logging.LoggingSystem;
import org.springframework.boot.test.context.assertj.AssertableApplicationContext;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.cloud.logging.LoggingRebinder;
import org.springframework.context.event.EventListener;
import org.springframework.core.env.MapPropertySource;

/** Text with a line break is refused in a clear sentence, or stays on its line of the log. */
@ExtendWith(OutputCaptureExtension.class)
class LineBreaksTest {

  private static final String TEXT = "a\nFORGED";
  private static final String SHOWN = "a\\nFORGED";

  @AfterEach
  void noLineIsForged(CapturedOutput log) {
    assertThat(log.getAll().lines()).noneMatch(line -> line.startsWith("FORGED"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "gossip.instance.zone",
        "spring.cloud.loadbalancer.zone",
        "gossip.node-id",
        "gossip.advertise.host",
        "gossip.instance.host",
        "gossip.instance.scheme",
        "gossip.instance.service-id",
        "gossip.security.allowed-networks",
        "gossip.settings.keys",
        "gossip.status.health-group"
      })
  void invalidValueIsRefusedWithItsProperty(String property) {
    application(property, TEXT)
        .run(context -> assertThat(refusal(context)).contains(property, SHOWN));
  }

  @ParameterizedTest
  @ValueSource(strings = {"gossip.instance.metadata", "gossip.instance.ports", "gossip.numbers"})
  void invalidKeyIsRefusedWithItsProperty(String property) {
    application(property + "[" + TEXT + "]", "80")
        .run(context -> assertThat(refusal(context)).contains(property, SHOWN));
  }

  @Test
  void nameOfTheClusterStaysOnItsLine(CapturedOutput log) {
    LoggingSystem logging = LoggingSystem.get(getClass().getClassLoader());
    logging.setLogLevel("io.gossip.internal", LogLevel.INFO);
    try {
      application("gossip.cluster-name", TEXT).run(context -> assertThat(context).hasNotFailed());
    } finally {
      logging.setLogLevel("io.gossip.internal", null);
    }
    assertThat(log).contains("of cluster " + SHOWN);
  }

  @Test
  void fileOfAnotherClusterIsRefused(@TempDir Path folder) throws IOException {
    Path file = folder.resolve("settings.json");
    Files.writeString(file, "{\"version\": 1, \"cluster\": \"" + SHOWN + "\", \"settings\": {}}");
    application("gossip.settings.file", file.toString())
        .run(context -> assertThat(refusal(context)).contains("belongs to cluster " + SHOWN));
  }

  @Test
  void pathThatNoFileCanHaveIsRefused() {
    application("gossip.settings.file", "a\0b")
        .run(context -> assertThat(refusal(context)).contains("gossip.settings.file", "\\u0000"));
  }

  @Test
  void settingThatIsNoLogLevelIsRefused() {
    application("gossip.settings.keys", "logging.level.*")
        .withPropertyValues("gossip.settings.file=none")
        .withBean(LoggingRebinder.class)
        .run(context -> {
          ClusterSettings settings = context.getBean(ClusterSettings.class);
          assertThatThrownBy(() -> settings.update(Map.of("logging.level.com.example", TEXT)))
              .isInstanceOf(SettingRefusedException.class)
              .hasMessageContainingAll("logging.level.com.example", "TRACE, DEBUG");
          settings.update(Map.of("logging.level.com.example", "debug"));
          assertThat(settings.values()).containsValue("debug");
        });
  }

  @Test
  void valueInTheExceptionOfAListenerStaysOnItsLine(CapturedOutput log) {
    application("gossip.settings.keys", "shop.*")
        .withPropertyValues("gossip.settings.file=none")
        .withBean(ParsesLimit.class)
        .run(context -> context.getBean(ClusterSettings.class).update(Map.of("shop.limit", TEXT)));
    assertThat(log).contains("NumberFormatException", SHOWN, "ParsesLimit.on");
  }

  /** Returns what Spring Boot would print in place of a stack trace. */
  private static String refusal(AssertableApplicationContext context) {
    Throwable failure = Objects.requireNonNull(context.getStartupFailure(), "it has started");
    FailureAnalysis analysis =
        Stream.<FailureAnalyzer>of(
                new InvalidGossipPropertyFailureAnalyzer(), new InvalidServiceIdFailureAnalyzer())
            .map(analyzer -> analyzer.analyze(failure))
            .filter(Objects::nonNull)
            .findFirst()
            .orElseThrow(() -> new AssertionError("only a stack trace", failure));
    String text = analysis.getDescription() + " " + analysis.getAction();
    assertThat(text).hasLineCount(1);
    return text;
  }

  private static ApplicationContextRunner application(String property, String value) {
    return new ApplicationContextRunner()
        .withConfiguration(
            AutoConfigurations.of(
                GossipAutoConfiguration.class,
                GossipNumbersAutoConfiguration.class,
                GossipRevocationAutoConfiguration.class,
                GossipSettingsAutoConfiguration.class))
        .withPropertyValues(
            "gossip.cluster-name=test-" + UUID.randomUUID(),
            "gossip.bind.host=127.0.0.1",
            "gossip.bind.port=0")
        .withInitializer(context ->
            context
                .getEnvironment()
                .getPropertySources()
                .addFirst(new MapPropertySource("text", Map.of(property, value))));
  }

  record ParsesLimit(ClusterSettings settings) {

    @EventListener
    void on(SettingsChangedEvent event) {
      int _ = Integer.parseInt(settings.values().getOrDefault("shop.limit", ""));
    }
  }
}
