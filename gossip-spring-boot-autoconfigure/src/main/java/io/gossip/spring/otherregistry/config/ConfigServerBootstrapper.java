package io.gossip.spring.otherregistry.config;

import org.apache.commons.logging.Log;
import org.springframework.boot.EnvironmentPostProcessor;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.bootstrap.BootstrapRegistry.InstanceSupplier;
import org.springframework.boot.bootstrap.ConfigurableBootstrapContext;
import org.springframework.boot.context.config.ConfigDataEnvironmentPostProcessor;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.logging.DeferredLogFactory;
import org.springframework.cloud.config.client.ConfigServerInstanceProvider;
import org.springframework.core.Ordered;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.util.ClassUtils;

/**
 * Adds the cluster to the search for the server of {@code spring.config.import=configserver:}.
 *
 * <p>Spring Cloud Config takes one function, and the first registry on the class path provides it.
 * So this is no {@code BootstrapRegistryInitializer}: it runs after all of them, and before the
 * import, and puts its own function around the one that it finds.
 */
public final class ConfigServerBootstrapper implements EnvironmentPostProcessor, Ordered {

  /** A class of the Config Server's client. */
  public static final String CONFIG_CLIENT =
      "org.springframework.cloud.config.client.ConfigServerInstanceProvider";

  private final ConfigurableBootstrapContext context;
  private final Log log;

  ConfigServerBootstrapper(ConfigurableBootstrapContext context, DeferredLogFactory logs) {
    this.log = logs.getLog(ProfileFiles.class);
    this.context = context;
  }

  @Override
  public int getOrder() {
    return ConfigDataEnvironmentPostProcessor.ORDER - 1;
  }

  @Override
  public void postProcessEnvironment(
      ConfigurableEnvironment environment, SpringApplication application) {
    if (ClassUtils.isPresent(CONFIG_CLIENT, getClass().getClassLoader())) {
      ConfigClient.register(context, environment, application, log);
    }
  }

  /**
   * A separate class, because an application without the config client does not have these types.
   */
  private static final class ConfigClient {

    static void register(
        ConfigurableBootstrapContext context,
        ConfigurableEnvironment environment,
        SpringApplication application,
        Log log) {
      if (context.isRegistered(ConfigClient.class)) {
        return; // a refresh runs the post-processors again
      }
      context.register(ConfigClient.class, InstanceSupplier.from(ConfigClient::new));
      SearchedCluster searched = new SearchedCluster();
      context.addCloseListener(event -> searched.initialize(event.getApplicationContext()));
      InstanceSupplier<ConfigServerInstanceProvider.Function> other =
          context.getRegisteredInstanceSupplier(ConfigServerInstanceProvider.Function.class);
      context.register(
          ConfigServerInstanceProvider.Function.class,
          bootstrap ->
              new ConfigServers(
                  environment,
                  () -> bootstrap.get(Binder.class),
                  other == null ? null : other.get(bootstrap),
                  () -> ProfileFiles.read(environment, application, log),
                  searched));
    }
  }
}
