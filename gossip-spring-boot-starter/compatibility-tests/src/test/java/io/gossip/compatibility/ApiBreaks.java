package io.gossip.compatibility;

import japicmp.model.JApiChangeStatus;
import japicmp.model.JApiClass;
import japicmp.model.JApiCompatibility;
import japicmp.model.JApiCompatibilityChange;
import japicmp.model.JApiCompatibilityChangeType;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import javassist.CtBehavior;

/**
 * The incompatible changes that japicmp has found: programs written for the released version would
 * no longer compile or run. Each entry names the changed element, the change and the remedy.
 */
final class ApiBreaks {

  private final String type;
  private final List<String> found = new ArrayList<>();

  private ApiBreaks(String type) {
    this.type = type;
  }

  /** Returns the incompatible changes of one type. */
  static List<String> of(JApiClass type) {
    ApiBreaks breaks = new ApiBreaks(type.getFullyQualifiedName());
    breaks.add("", type);
    if (type.getChangeStatus() != JApiChangeStatus.REMOVED) {
      breaks.add(" extends " + type.getSuperclass().getSuperclassOld(), type.getSuperclass());
      type.getInterfaces()
          .forEach(each -> breaks.add(" implements " + each.getFullyQualifiedName(), each));
      type.getFields().forEach(each -> breaks.add("." + each.getName(), each));
      type.getConstructors()
          .forEach(each ->
              breaks.add(
                  breaks.parameters(each.getOldConstructor().or(each::getNewConstructor).get()),
                  each));
      type.getMethods()
          .forEach(each ->
              breaks.add(
                  "."
                      + each.getName()
                      + breaks.parameters(each.getOldMethod().or(each::getNewMethod).get()),
                  each));
    }
    return breaks.found;
  }

  private String parameters(CtBehavior behavior) {
    String name = behavior.getLongName();
    return name.substring(name.indexOf('('));
  }

  private void add(String element, JApiCompatibility changed) {
    for (JApiCompatibilityChange change : changed.getCompatibilityChanges()) {
      if (!change.isBinaryCompatible() || !change.isSourceCompatible()) {
        found.add(
            type
                + element
                + ": "
                + change.getType().name().toLowerCase(Locale.ROOT).replace('_', ' ')
                + ". "
                + remedy(change.getType()));
      }
    }
  }

  private static String remedy(JApiCompatibilityChangeType change) {
    return switch (change) {
      case METHOD_ADDED_TO_INTERFACE,
          METHOD_ABSTRACT_ADDED_TO_CLASS,
          METHOD_ABSTRACT_ADDED_IN_SUPERCLASS,
          METHOD_ABSTRACT_ADDED_IN_IMPLEMENTED_INTERFACE ->
          "Give it a default body, as programs implement this type.";
      default -> "Keep it as it was.";
    };
  }
}
