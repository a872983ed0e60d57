package io.gossip.internal.run;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import java.util.List;
import org.junit.jupiter.api.Test;

class EngineClassesTest {

  @Test
  void everyStaticInitializerOfTheEngineRunsBeforeTheFirstNode() {
    List<String> found =
        new ClassFileImporter()
                .withImportOption(ImportOption.Predefined.DO_NOT_INCLUDE_TESTS)
                .importPackages(
                    "io.gossip.membership", "io.gossip.swim", "io.gossip.wire", "io.gossip.addon")
                .stream()
                .filter(type -> !type.getPackageName().matches(".*addon\\.(?!shared)\\w+"))
                .filter(type -> type.getStaticInitializer().isPresent())
                .map(type -> type.getName().replaceAll("^io\\.gossip\\.|\\$.*", ""))
                .toList();

    assertThat(found).contains("membership.Evidence");
    assertThat(EngineClasses.NAMES).containsAll(found);
    assertThat(EngineClasses.NAMES).allSatisfy(name -> Class.forName("io.gossip." + name));
  }
}
