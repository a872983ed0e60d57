package io.gossip.spring.otherregistry.instances;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.spring.loadbalancer.Caller;
import java.util.ArrayList;
import org.junit.jupiter.api.Test;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.aop.support.AopUtils;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.cloud.client.discovery.DiscoveryClient;
import org.springframework.cloud.client.discovery.composite.CompositeDiscoveryClient;
import org.springframework.core.PriorityOrdered;

class MergedDiscoveryClientsTest {

  @Test
  void anAspectOrASpyAroundTheDiscoveryClientWrapsTheOneThatMerges() {
    Caller.with()
        .withBean(Spies.class)
        .run(context ->
            assertThat(AopUtils.getTargetClass(context.getBean(DiscoveryClient.class)))
                .hasSuperclass(CompositeDiscoveryClient.class));
  }

  @Test
  void ownCompositeOfDiscoveryClientsStays() {
    DiscoveryClient own = new CompositeDiscoveryClient(new ArrayList<>());
    Caller.with()
        .withBean("own", DiscoveryClient.class, () -> own)
        .run(context -> assertThat(context.getBean("own")).isSameAs(own));
  }

  /** Wraps beans before all other post-processors, as Spring's support for Mockito does. */
  static final class Spies implements BeanPostProcessor, PriorityOrdered {

    @Override
    public Object postProcessAfterInitialization(Object bean, String name) {
      if (!(bean instanceof CompositeDiscoveryClient)) {
        return bean;
      }
      ProxyFactory proxy = new ProxyFactory(bean);
      proxy.setProxyTargetClass(true);
      return proxy.getProxy();
    }

    @Override
    public int getOrder() {
      return HIGHEST_PRECEDENCE;
    }
  }
}
