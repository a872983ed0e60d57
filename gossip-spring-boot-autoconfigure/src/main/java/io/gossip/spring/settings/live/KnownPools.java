package io.gossip.spring.settings.live;

import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.util.ReflectionUtils;

/** The properties that pools of well-known libraries follow while they run. */
final class KnownPools {
  private static final Map<String, Pattern> FOLLOWED =
      Map.of(
          "org.springframework.scheduling.concurrent.ExecutorConfigurationSupport",
          Pattern.compile(
              "(core|max|)poolsize|keepaliveseconds|thread(nameprefix|priority)|awaittermination.*|waitfortasks.*"),
          "com.zaxxer.hikari.HikariDataSource",
          Pattern.compile(
              "maximumpoolsize|minimumidle|(connection|validation|idle)timeout|maxlifetime|leakdetectionthreshold|username|password|catalog"),
          "org.apache.commons.dbcp2.BasicDataSource",
          Pattern.compile("max(total|idle|wait.*)|minidle|lifo|test.*|.*evict.*|.*abandoned.*"));

  /** The fields that are null until the first connection is asked for. */
  private static final Set<String> SET_AT_START =
      Set.of(
          "com.zaxxer.hikari.HikariDataSource.pool",
          "org.apache.commons.dbcp2.BasicDataSource.dataSource");

  private KnownPools() {}

  static boolean isUnstarted(Object bean) {
    return bean instanceof AutoCloseable
        && Fields.of(bean.getClass()).stream()
            .anyMatch(field ->
                SET_AT_START.contains(field.getDeclaringClass().getName() + "." + field.getName())
                    && ReflectionUtils.getField(field, bean) == null);
  }

  /** Returns whether a bean follows a property; {@code null} if it is no known pool. */
  static @Nullable Boolean follows(Object bean, ConfigurationPropertyName property) {
    for (Class<?> type = bean.getClass(); type != null; type = type.getSuperclass()) {
      Pattern followed = FOLLOWED.get(type.getName());
      if (followed != null) {
        return followed
            .matcher(property.getLastElement(ConfigurationPropertyName.Form.UNIFORM))
            .matches();
      }
    }
    return null;
  }
}
