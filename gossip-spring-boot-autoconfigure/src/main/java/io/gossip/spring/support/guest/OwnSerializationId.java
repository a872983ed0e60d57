package io.gossip.spring.support.guest;

import java.util.regex.Pattern;
import org.springframework.beans.factory.support.DefaultListableBeanFactory;
import org.springframework.context.ApplicationContextInitializer;
import org.springframework.context.ConfigurableApplicationContext;

/**
 * Gives the bean factory back the id under which stored sessions find it. Spring Cloud replaces it
 * by a hash of all bean names, so a release with one more bean could not use the scoped proxies in
 * a session of the release before. The hash still finds the factory too.
 */
final class OwnSerializationId
    implements ApplicationContextInitializer<ConfigurableApplicationContext> {

  private static final Pattern HASH =
      Pattern.compile("\\p{XDigit}{8}-\\p{XDigit}{4}-3[\\p{XDigit}-]{21}");

  @Override
  public void initialize(ConfigurableApplicationContext context) {
    context.addBeanFactoryPostProcessor(beans -> {
      if (beans instanceof DefaultListableBeanFactory factory
          && HASH.matcher(String.valueOf(factory.getSerializationId())).matches()) {
        factory.setSerializationId(context.getId());
      }
    });
  }
}
