package io.gossip.applications;

import static io.gossip.applications.Pom.STARTER;
import static io.gossip.applications.Pom.boot;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Applications on the class paths that users have. */
@Tag("slow")
class ClassPathsTest {

  @Test
  void applicationsHaveTheJarsOfThisBuildAndNoOptionalOnes() {
    ClassPath classPath = Pom.of(STARTER).classPath();

    assertThat(classPath.entries())
        .filteredOn(entry -> entry.startsWith(Build.ROOT) && entry.toString().contains("target"))
        .hasSize(3);
    assertThat(classPath.has("spring-boot-" + Build.SPRING_BOOT)).isTrue();
    assertThat(classPath.has("spring-web-")).isFalse();
    assertThat(classPath.has("bcprov-")).isFalse();
  }

  @Test
  void applicationWithSpringMvcIsCalledByName() {
    Application application =
        Application.compile("partner.Partner", Pom.of(STARTER, boot("webmvc"), boot("restclient")));
    try (ApplicationProcess stock = application.start("stock");
        ApplicationProcess shop = application.start("shop", stock.asSeed())) {
      shop.awaitThat(() -> assertThat(shop.get("/call/stock")).isEqualTo("stock"));
    }
  }
}
