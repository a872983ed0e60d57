package io.gossip.spring;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaModifier;
import com.tngtech.archunit.lang.ArchCondition;
import com.tngtech.archunit.lang.ConditionEvents;
import com.tngtech.archunit.lang.SimpleConditionEvent;

/**
 * Checks that a class has no public methods: beans come from the context, not from the class that
 * creates them.
 */
final class ShowNothing extends ArchCondition<JavaClass> {

  ShowNothing() {
    super("have no public methods");
  }

  @Override
  public void check(JavaClass type, ConditionEvents events) {
    type.getMethods().stream()
        .filter(method -> method.getModifiers().contains(JavaModifier.PUBLIC))
        .forEach(method ->
            events.add(SimpleConditionEvent.violated(method, method.getFullName() + " is public")));
  }
}
