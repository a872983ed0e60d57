package io.gossip.spring.message;

import java.util.Objects;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.beans.factory.config.BeanFactoryPostProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.context.ApplicationContext;

/**
 * Lets messages wait while a child context starts. As a post-processor, it acts before a bean of
 * the child can load data that a message makes stale.
 */
public final class ChildContextStart implements BeanFactoryPostProcessor, DisposableBean {

  private final ApplicationContext child;
  private final MessageDelivery delivery;

  /** Takes a context that has an ancestor with a {@link MessageDelivery}. */
  public ChildContextStart(ApplicationContext child) {
    this.child = child;
    this.delivery = Objects.requireNonNull(child.getParent()).getBean(MessageDelivery.class);
  }

  @Override
  public void postProcessBeanFactory(ConfigurableListableBeanFactory beans) {
    delivery.waitFor(child);
  }

  /** Also ends the wait after a failed start, for which the context publishes no event. */
  @Override
  public void destroy() {
    delivery.remove(child);
  }
}
