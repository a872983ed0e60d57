package io.gossip.spring.support.isolation;

import io.gossip.spring.GossipNodeCustomizer;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.test.context.ContextCustomizer;
import org.springframework.test.context.MergedContextConfiguration;

/**
 * Keeps the application of a test apart from all other processes. Settings of the test itself have
 * priority: a test that names seeds is not isolated.
 */
record IsolatedTests() implements ContextCustomizer {

  @Override
  public void customizeContext(
      ConfigurableApplicationContext context, MergedContextConfiguration configuration) {
    Isolation isolation = new Isolation(context.getEnvironment());
    context.getEnvironment().getPropertySources().addFirst(isolation);
    // A singleton without a definition comes after all other customizers without an order.
    GossipNodeCustomizer last = isolation::enforce;
    context.getBeanFactory().registerSingleton("gossipTestIsolation", last);
  }
}
