package io.gossip.spring.aot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.properties.HasAnnotations;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import io.gossip.spring.diagnostics.InvalidGossipPropertyException;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.beans.factory.support.DefaultListableBeanFactory;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBooleanProperty;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.context.annotation.Condition;
import org.springframework.mock.env.MockEnvironment;

/** What is configured takes effect ahead of time too, or the start says why not. */
class BuiltSwitchesTest {

  private static final JavaClasses CLASSES =
      new ClassFileImporter()
          .withImportOption(new ImportOption.DoNotIncludeTests())
          .importPackages("io.gossip.spring");

  @Test
  void eachSwitchThatIsAConditionIsChecked() {
    Map<String, Boolean> found = new TreeMap<>();
    for (HasAnnotations<?> each : annotated()) {
      assertThat(each.isAnnotatedWith(ConditionalOnProperty.class)).as("%s", each).isFalse();
      each.tryGetAnnotationOfType(ConditionalOnBooleanProperty.class)
          .ifPresent(on ->
              Stream.of(on.name(), on.value())
                  .flatMap(Stream::of)
                  .filter(name -> name.startsWith("gossip."))
                  .forEach(name -> found.put(name, on.matchIfMissing())));
    }

    assertThat(found).isEqualTo(BuiltSwitches.DEFAULTS);
  }

  @Test
  void eachOtherConditionMatchesInABuildOrReadsNoPropertyOfTheStarter() {
    Stream<String> others =
        CLASSES.stream()
            .filter(type -> type.isAssignableTo(Condition.class))
            .filter(type ->
                type.getMethodCallsFromSelf().stream()
                    .noneMatch(call -> call.getTargetOwner().isEquivalentTo(AheadOfTime.class)))
            .map(JavaClass::getSimpleName);

    assertThat(others)
        .containsExactlyInAnyOrder(
            "OnHistory", // among the switches
            "OnHealthCheck",
            "OnIsolatedApi",
            "OnKnownDecoration",
            "OnNoNodeInParent",
            "OnNotServedByParent");
  }

  static Stream<String> switches() {
    return BuiltSwitches.DEFAULTS.keySet().stream().filter(name -> !name.equals("gossip.enabled"));
  }

  @ParameterizedTest
  @MethodSource("switches")
  void aDeploymentThatChangesASwitchFailsAndNamesIt(String name) {
    assertThatCode(() -> start("gossip.enabled," + name, name, "true")).doesNotThrowAnyException();
    assertThatThrownBy(() -> start("gossip.enabled", name, "true"))
        .isInstanceOf(InvalidGossipPropertyException.class)
        .hasMessageStartingWith(name);
    assertThatThrownBy(() -> start("gossip.enabled," + name, name, "false"))
        .hasMessageStartingWith(name);
  }

  @Test
  void soDoesOneThatWantsAHistoryOrANodeThatWasNotBuilt() {
    assertThatThrownBy(() -> start("gossip.enabled", "gossip.events.history", "10"))
        .hasMessageStartingWith("gossip.events.history");
    assertThatThrownBy(() -> start("", "gossip.enabled", "true"))
        .hasMessageStartingWith("gossip.enabled");
  }

  private static void start(String built, String property, String value) {
    DefaultListableBeanFactory beans = new DefaultListableBeanFactory();
    beans.registerSingleton("environment", new MockEnvironment().withProperty(property, value));
    BuiltSwitches check = new BuiltSwitches();
    check.setOn(built);
    check.postProcessBeanFactory(beans);
  }

  private static List<HasAnnotations<?>> annotated() {
    return CLASSES.stream()
        .<HasAnnotations<?>>flatMap(
            type -> Stream.concat(Stream.of(type), type.getMethods().stream()))
        .toList();
  }
}
