package io.gossip.spring.lifecycle;

import io.gossip.membership.OneLine;
import java.util.Deque;
import java.util.concurrent.ConcurrentLinkedDeque;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.BeanNameAware;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.beans.factory.config.BeanFactoryPostProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;

/**
 * Ends what calls to other services need, when the context has destroyed all other beans. Until
 * then an executor may finish its jobs, and a {@code @PreDestroy} method may call a service.
 *
 * <p>Spring destroys beans in the reverse order of their creation. As a post-processor, this one is
 * created before the ordinary beans.
 */
public final class AfterLastBean
    implements BeanFactoryPostProcessor, BeanNameAware, DisposableBean {

  private static final Logger log = LoggerFactory.getLogger(AfterLastBean.class);

  private final Deque<AutoCloseable> ends = new ConcurrentLinkedDeque<>();
  private String name = "";

  /** Creates the bean, with nothing to end. */
  public AfterLastBean() {}

  /** Runs this end before those that were added earlier. */
  public void add(AutoCloseable end) {
    ends.push(end);
  }

  @Override
  public void setBeanName(String name) {
    this.name = name;
  }

  /** An earlier post-processor may hold beans too, as the refresh scope does. */
  @Override
  public void postProcessBeanFactory(ConfigurableListableBeanFactory beans) {
    String[] earlier = beans.getSingletonNames();
    for (int i = earlier.length - 1; i >= 0; i--) {
      if (!earlier[i].equals(name) && beans.getSingleton(earlier[i]) instanceof DisposableBean) {
        beans.registerDependentBean(name, earlier[i]);
      }
    }
  }

  @Override
  public void destroy() {
    for (AutoCloseable end = ends.poll(); end != null; end = ends.poll()) {
      try {
        end.close();
      } catch (Exception e) { // the node must still be closed
        log.warn("A part of the gossip starter could not be stopped", OneLine.trace(e));
      }
    }
  }
}
