package io.gossip.spring.seeds;

import io.gossip.spring.diagnostics.InvalidGossipPropertyException;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.List;
import java.util.Objects;
import java.util.Properties;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.support.AbstractBeanDefinition;
import org.springframework.core.env.Environment;
import org.springframework.util.ClassUtils;
import org.springframework.util.StringUtils;

/**
 * Finds the database of the {@link SeedTable}. The {@code DataSource} is looked up late, because it
 * may itself need the node.
 */
public final class ApplicationDatabase implements SeedTable.Access, SmartInitializingSingleton {

  private static final String OWN_BEAN = "gossipDataSource";
  private static final boolean HAS_HIKARI =
      ClassUtils.isPresent(
          "com.zaxxer.hikari.HikariDataSource", ApplicationDatabase.class.getClassLoader());

  private final GossipSeedTableProperties properties;
  private final BeanFactory beans;
  private volatile @Nullable DataSource found;
  private volatile boolean areBeansCreated;

  /** Asks for no bean yet. */
  public ApplicationDatabase(GossipSeedTableProperties properties, BeanFactory beans) {
    this.properties = properties;
    this.beans = beans;
  }

  /** Fails before any bean can write the application's data to the database of the seeds. */
  public static void refuseDisplacedDataSource(
      ConfigurableListableBeanFactory beans, Environment environment) {
    if (environment.containsProperty("spring.datasource.url")
        && List.of(beans.getBeanNamesForType(DataSource.class, true, false))
            .equals(List.of(OWN_BEAN))
        && beans.containsBeanDefinition(OWN_BEAN)
        && beans.getBeanDefinition(OWN_BEAN) instanceof AbstractBeanDefinition own
        && own.isDefaultCandidate()
        && own.isAutowireCandidate()) {
      throw new IllegalStateException(
          "The bean "
              + OWN_BEAN
              + " takes the place of the DataSource for spring.datasource.url. Declare it with @Bean(defaultCandidate = false), or rename it if it is the application's own");
    }
  }

  @Override
  public void afterSingletonsInstantiated() {
    if (!StringUtils.hasText(properties.url())) {
      found = dataSource();
    }
    areBeansCreated = true;
  }

  /** Flyway refuses its first migration if the schema has a table already. */
  @Override
  public SeedTable.Creation creation() {
    if (!properties.create()) {
      return SeedTable.Creation.NEVER;
    }
    return areBeansCreated ? SeedTable.Creation.NOW : SeedTable.Creation.LATER;
  }

  @Override
  public Connection connect() throws SQLException {
    if (!StringUtils.hasText(properties.url())) {
      DataSource source = Objects.requireNonNullElseGet(found, this::dataSource);
      return LimitedLogin.open(() -> {
        Connection own = HAS_HIKARI ? UnpooledConnections.open(source) : null;
        return own != null ? own : source.getConnection();
      });
    }
    return connectByUrl(properties);
  }

  static Connection connectByUrl(GossipSeedTableProperties properties) throws SQLException {
    String url = Objects.requireNonNull(properties.url());
    try {
      DriverManager.getDriver(url); // the error of getConnection has the URL with its password
    } catch (SQLException e) {
      throw new SQLException(
          "No JDBC driver accepts gossip.seed-table.url. Correct it, or add the driver to the application",
          e);
    }
    Properties login = LoginTimeouts.addedTo(new Properties(), url);
    if (properties.username() != null) {
      login.put("user", properties.username());
    }
    if (properties.password() != null) {
      login.put("password", properties.password());
    }
    return LimitedLogin.open(() -> DriverManager.getConnection(url, login));
  }

  private DataSource dataSource() {
    DataSource source =
        beans.containsBean(OWN_BEAN)
            ? beans.getBean(OWN_BEAN, DataSource.class)
            : beans.getBeanProvider(DataSource.class).getIfUnique();
    if (source == null) {
      throw new InvalidGossipPropertyException(
          "gossip.seed-table.enabled",
          true,
          "needs exactly one DataSource or a primary one (or set gossip.seed-table.url, or name a bean "
              + OWN_BEAN
              + ")");
    }
    return source;
  }
}
