package io.gossip.netty;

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
                .importPackages("io.gossip.membership", "io.gossip.swim", "io.gossip.wire")
                .stream()
                .filter(type -> type.getStaticInitializer().isPresent())
                .map(type -> type.getName().replaceAll("^io\\.gossip\\.|\\$.*", ""))
                .toList();

    assertThat(found).contains("membership.Evidence");
    assertThat(EngineClasses.NAMES).containsAll(found);
  }
}
