package io.gossip.spring.support.guest;

import java.lang.reflect.InvocationTargetException;
import java.sql.SQLException;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.config.InstantiationAwareBeanPostProcessor;
import org.springframework.beans.factory.support.SimpleAutowireCandidateResolver;
import org.springframework.context.ApplicationContextInitializer;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.util.ClassUtils;

/**
 * Lets an application keep a routing data source that finds its targets at run time, as one for
 * tenants does. Actuator asks for these targets when it creates its check, which would stop the
 * start. The health of the databases is then unknown instead.
 */
final class OwnDataSource implements ApplicationContextInitializer<ConfigurableApplicationContext> {

  private static final String CHECK = "dbHealthContributor";

  @Override
  public void initialize(ConfigurableApplicationContext context) {
    context.addBeanFactoryPostProcessor(beans -> {
      if (beans.containsBeanDefinition(CHECK)
          && String.valueOf(beans.getBeanDefinition(CHECK).getFactoryBeanName())
              .startsWith("org.springframework.boot.")
          && !context
              .getEnvironment()
              .getProperty(
                  "management.health.db.ignore-routing-data-sources", Boolean.class, false)) {
        beans.addBeanPostProcessor(new Replacement(beans));
      }
    });
  }

  private record Replacement(ConfigurableListableBeanFactory beans)
      implements InstantiationAwareBeanPostProcessor {

    private static final String ROUTING =
        "org.springframework.jdbc.datasource.lookup.AbstractRoutingDataSource";

    @Override
    public @Nullable Object postProcessBeforeInstantiation(Class<?> type, String name) {
      if (!name.equals(CHECK)
          || SimpleAutowireCandidateResolver.resolveAutowireCandidates(
                  beans, DataSource.class, false, true)
              .values()
              .stream()
              .noneMatch(this::hidesTargets)) {
        return null;
      }
      return StandIns.of(type, "A routing data source does not list its targets");
    }

    private boolean hidesTargets(DataSource source) {
      Class<?> routing = ClassUtils.resolveClassName(ROUTING, beans.getBeanClassLoader());
      try {
        if (routing.isInstance(source) || source.isWrapperFor(routing)) {
          routing
              .getMethod("getResolvedDataSources")
              .invoke(routing.isInstance(source) ? source : source.unwrap(routing));
        }
        return false;
      } catch (InvocationTargetException e) {
        return true;
      } catch (ReflectiveOperationException | SQLException | RuntimeException e) {
        return false; // Actuator takes it for a plain data source too
      }
    }
  }
}
