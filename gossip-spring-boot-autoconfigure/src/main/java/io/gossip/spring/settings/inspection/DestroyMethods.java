package io.gossip.spring.settings.inspection;

import io.gossip.spring.settings.inspection.MethodCalls.Call;
import java.lang.reflect.Field;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/** Tells from the byte code what the end of a bean would close. */
final class DestroyMethods {

  private static final Pattern CLOSES = Pattern.compile("close|destroy|dispose|stop|shutdown.*");

  private DestroyMethods() {}

  /**
   * Returns the objects that these methods take from the fields of a bean, and for whose type they
   * call a method like {@code close}.
   *
   * @param declared the name of the destroy method in the definition of the bean
   */
  static List<Object> closedWith(Object bean, @Nullable String declared) {
    Class<?> type = ClassUtils.getUserClass(bean);
    Set<Call> calls = MethodCalls.withInherited(type, MethodCalls.DESTRUCTION, "destroy");
    if (!"".equals(declared)) {
      calls.addAll(MethodCalls.withInherited(type, "close", "shutdown", String.valueOf(declared)));
    }
    ClassLoader loader = type.getClassLoader();
    List<Class<?>> closed =
        calls.stream()
            .filter(call -> !call.isField() && CLOSES.matcher(call.method()).matches())
            .filter(call -> ClassUtils.isPresent(call.owner(), loader))
            .<Class<?>>map(call -> call.ownerIn(loader))
            .toList();
    return calls.stream()
        .filter(Call::isField)
        .flatMap(read -> contentOf(ReflectionUtils.findField(type, read.method()), bean))
        .filter(value -> closed.stream().anyMatch(each -> each.isInstance(value)))
        .toList();
  }

  private static Stream<Object> contentOf(@Nullable Field field, Object bean) {
    Object value =
        field != null && field.trySetAccessible() ? ReflectionUtils.getField(field, bean) : null;
    // Another collection may be a view of a remote one.
    return value instanceof Collection<?> many && many.getClass().getClassLoader() == null
        ? Stream.of(many.toArray())
        : Stream.ofNullable(value);
  }
}
