package io.gossip.spring.settings.live;

import io.gossip.spring.settings.binding.Origins;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds the parts of a bean: the nested objects that have setters, come from the same project, and
 * are no beans themselves.
 */
record Parts(Class<?> beanType, List<Object> otherBeans) {

  /** Returns the parts that a value is, or has as elements. The set compares by identity. */
  Set<Object> in(@Nullable Object value) {
    Set<Object> parts = Collections.newSetFromMap(new IdentityHashMap<>());
    Fields.elementsOf(value).filter(this::isPart).forEach(parts::add);
    otherBeans.forEach(parts::remove);
    return parts;
  }

  private boolean isPart(Object value) {
    Class<?> type = value.getClass();
    return type.getClassLoader() != null
        && Origins.areOfOneProject(type.getName(), beanType.getName())
        && !(value instanceof Enum || value instanceof Record)
        && Fields.areAllOpen(type)
        && Stream.of(type.getMethods()).anyMatch(each -> each.getName().startsWith("set"));
  }
}
