package hints;

import io.gossip.spring.otherregistry.registration.ClientHints;
import java.util.List;
import java.util.stream.Stream;
import org.springframework.aot.hint.RuntimeHints;
import org.springframework.aot.hint.predicate.ReflectionHintsPredicates;
import org.springframework.aot.hint.predicate.RuntimeHintsPredicates;

/**
 * Prints for each argument, such as {@code a.Type#member}, whether a native image would keep it.
 */
public class Hints {

  public static void main(String[] members) throws ClassNotFoundException {
    RuntimeHints hints = new RuntimeHints();
    new ClientHints().registerHints(hints, Hints.class.getClassLoader());
    for (String member : members) {
      String[] parts = member.split("#", 2);
      Class<?> type = Class.forName(parts[0], false, Hints.class.getClassLoader());
      System.out.println(member + (isKept(type, parts[1], hints) ? " is kept" : " is missing"));
    }
  }

  private static boolean isKept(Class<?> type, String name, RuntimeHints hints) {
    ReflectionHintsPredicates reflection = RuntimeHintsPredicates.reflection();
    List<Boolean> answers =
        Stream.of(
                Stream.of(type.getConstructors())
                    .filter(each -> name.equals("new"))
                    .map(each -> reflection.onConstructorInvocation(each).test(hints)),
                Stream.of(type.getMethods())
                    .filter(each -> name.equals(each.getName() + "()"))
                    .map(each -> reflection.onMethodInvocation(each).test(hints)),
                Stream.of(type.getDeclaredFields())
                    .filter(each -> name.equals(each.getName()))
                    .map(each -> reflection.onFieldAccess(each).test(hints)))
            .flatMap(each -> each)
            .toList();
    return !answers.isEmpty() && !answers.contains(false);
  }
}
