package io.gossip.spring.support.guest;

import java.util.List;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.context.ApplicationContextInitializer;
import org.springframework.context.ConfigurableApplicationContext;

/** Applies the rules of this package to a context, unless its one switch is off. */
final class GuestRules implements ApplicationContextInitializer<ConfigurableApplicationContext> {

  static boolean areOn(Binder properties) {
    return properties.bind("gossip.guest.enabled", Boolean.class).orElse(true);
  }

  @Override
  public void initialize(ConfigurableApplicationContext context) {
    if (areOn(Binder.get(context.getEnvironment()))) {
      List.of(
              new OwnAspects(),
              new OwnLazyBeans(),
              new OwnDataSource(),
              new OwnEncryptor(),
              new OwnHandlerMapping(),
              new OwnInterceptors(),
              new OwnSerializationId())
          .forEach(rule -> rule.initialize(context));
    }
  }
}
