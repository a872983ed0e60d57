package io.gossip.spring.aot;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBooleanProperty;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.cloud.client.loadbalancer.LoadBalancerClientsProperties;
import org.springframework.cloud.loadbalancer.annotation.LoadBalancerClientSpecification;
import org.springframework.cloud.loadbalancer.support.LoadBalancerClientFactory;
import org.springframework.context.ApplicationContextInitializer;
import org.springframework.context.annotation.AnnotationConfigRegistry;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Condition;
import org.springframework.context.annotation.ConditionContext;
import org.springframework.context.annotation.Conditional;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.core.type.AnnotatedTypeMetadata;

/**
 * The load balancers of an application that is built ahead of time. They are Spring Cloud's, but a
 * call to a service that the build did not know fails with the remedy.
 */
@Configuration(proxyBeanMethods = false)
@Conditional(BuiltLoadBalancers.OnBuild.class)
@ConditionalOnBooleanProperty(name = "spring.cloud.loadbalancer.enabled", matchIfMissing = true)
public class BuiltLoadBalancers {

  @Bean
  @ConditionalOnMissingBean
  LoadBalancerClientFactory loadBalancerClientFactory(
      LoadBalancerClientsProperties properties,
      ObjectProvider<List<LoadBalancerClientSpecification>> configurations) {
    Factory factory = new Factory(properties, Map.of());
    configurations.ifAvailable(factory::setConfigurations);
    return factory;
  }

  static final class OnBuild implements Condition {

    @Override
    public boolean matches(ConditionContext context, AnnotatedTypeMetadata metadata) {
      return AheadOfTime.isBuilding();
    }
  }

  private static final class Factory extends LoadBalancerClientFactory {
    private final LoadBalancerClientsProperties properties;

    Factory(
        LoadBalancerClientsProperties properties,
        Map<String, ApplicationContextInitializer<GenericApplicationContext>> built) {
      super(properties, built);
      this.properties = properties;
    }

    /** The generated code calls this with an initializer for each service of the build. */
    @Override
    @SuppressWarnings("unchecked")
    public LoadBalancerClientFactory withApplicationContextInitializers(Map<String, Object> all) {
      Map<String, ApplicationContextInitializer<GenericApplicationContext>> built = new HashMap<>();
      all.forEach((service, each) ->
          built.put(service, (ApplicationContextInitializer<GenericApplicationContext>) each));
      return new Factory(properties, built);
    }

    @Override
    public void registerBeans(String service, GenericApplicationContext context) {
      if (!(context instanceof AnnotationConfigRegistry)) {
        throw new IllegalArgumentException(
            "This application was built ahead of time without a load balancer for the service '"
                + service
                + "'. Add it to spring.cloud.loadbalancer.eager-load.clients, and build again");
      }
      super.registerBeans(service, context);
    }
  }
}
