package io.gossip.spring.otherregistry.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.ArgumentMatchers.contains;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.verify;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.apache.commons.logging.Log;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.MapConfigurationPropertySource;
import org.springframework.mock.env.MockEnvironment;

/** The seeds with which the Config Server is searched for, while only the main file is read. */
class ProfileFilesTest {

  private static final String MAIN =
      """
      spring.config.import: ["configserver:", "vault://secrets"]
      spring.profiles.group.live: prod
      gossip.seeds: dev
      ---
      spring.config.activate.on-profile: [test, staging]
      gossip.seeds: staging.${domain}
      """;

  private final Log log = mock(Log.class);

  @ParameterizedTest
  @CsvSource({
    "prod, , one two",
    "live, , one two",
    "staging, , staging.internal",
    "other, , dev",
    "prod, argument, argument"
  })
  void areThoseOfTheRunningApplication(
      String profile, @Nullable String argument, String seeds, @TempDir Path folder)
      throws IOException {
    Files.writeString(folder.resolve("application.yml"), MAIN);
    Files.writeString(folder.resolve("application-prod.yml"), "gossip.seeds: [one, two]");
    MockEnvironment environment =
        new MockEnvironment()
            .withProperty("spring.profiles.active", profile)
            .withProperty("spring.config.location", folder.toUri().toString());
    if (argument != null) {
      environment.setProperty("gossip.seeds", argument);
    }
    Binder readSoFar =
        new Binder(
            new MapConfigurationPropertySource(
                Map.of("gossip.seeds", "dev", "domain", "internal")));

    Binder all =
        BoundEnvironment.withFirst(
            ProfileFiles.read(environment, new SpringApplication(), log), readSoFar);

    assertThat(
            Binder.get(new BoundEnvironment(all, null)).bind("gossip.seeds", String[].class).get())
        .containsExactly(seeds.split(" "));
    assertThat(environment.getPropertySources()).hasSize(1);
  }

  @Test
  void theLogSaysWhenTheyCannotBeRead(@TempDir Path folder) throws IOException {
    Files.writeString(folder.resolve("application.yml"), "gossip.seeds: [one");
    MockEnvironment environment =
        new MockEnvironment().withProperty("spring.config.location", folder.toUri().toString());

    assertThat(ProfileFiles.read(environment, new SpringApplication(), log)).isEmpty();
    verify(log).info(contains("does not use gossip.* of the active profiles"));
  }

  @Test
  void anElementOfAListKeepsItsComma() {
    Binder file = new Binder(new MapConfigurationPropertySource(Map.of("ignored[0]", "eth.{1,2}")));

    assertThat(Binder.get(new BoundEnvironment(file, null)).bind("ignored", String[].class).get())
        .containsExactly("eth.{1,2}");
  }
}
