package io.gossip.spring.settings.live;

import io.gossip.spring.settings.binding.Inspection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;

/**
 * Asks the database about a new user or password before a data source gets it. A pool would notice
 * a wrong one only when it needs another connection.
 */
record LoginTrial(Object source, ConfigurationPropertyName prefix, Binder binder) {

  /** Other settings wait meanwhile. */
  private static final int PATIENCE_SECONDS = 3;

  /** The state and code with which PostgreSQL, MySQL, H2, Oracle and SQL Server reject a login. */
  private static final Set<String> REJECTIONS =
      Set.of(
          "28P01 0",
          "08004 0",
          "28000 1045",
          "42000 1044",
          "28000 28000",
          "72000 1017",
          "S0001 18456");

  /** Returns the answer of the database for those of the changed properties that it rejects. */
  Map<ConfigurationPropertyName, Throwable> rejected(
      Collection<ConfigurationPropertyName> changed) {
    List<String> parts =
        Stream.of("username", "password")
            .filter(part -> changed.contains(prefix.append(part)))
            .toList();
    if (parts.stream().allMatch(part -> Objects.equals(wanted(part), present(part)))) {
      return Map.of();
    }
    String url = next(present("jdbc-url") == null ? "url" : "jdbc-url", changed);
    String user = next("username", changed);
    String password = next("password", changed);
    if (url == null || user == null || password == null) {
      return Map.of();
    }
    try {
      ConnectionTrial.connect(
          () -> DriverManager.getConnection(url, user, password), PATIENCE_SECONDS);
    } catch (ExecutionException | TimeoutException e) {
      // Other failures prove nothing, because the pool may connect with further properties.
      if (e.getCause() instanceof SQLException answer
          && REJECTIONS.contains(answer.getSQLState() + " " + answer.getErrorCode())) {
        return parts.stream().collect(Collectors.toMap(prefix::append, part -> answer));
      }
    }
    return Map.of();
  }

  /** Returns {@code null} after a deletion, which brings back a value from code. */
  private @Nullable String next(String part, Collection<ConfigurationPropertyName> changed) {
    String wanted = wanted(part);
    return wanted != null || changed.contains(prefix.append(part)) ? wanted : present(part);
  }

  private @Nullable String wanted(String part) {
    return binder.bind(prefix.append(part), Bindable.of(String.class)).orElse(null);
  }

  private @Nullable String present(String part) {
    BeanProperty property = BeanProperty.find(source, prefix.append(part), Inspection.NONE);
    try {
      return property != null && property.get() instanceof String text ? text : null;
    } catch (RuntimeException hidden) {
      return null;
    }
  }
}
