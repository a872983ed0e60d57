package io.gossip.spring.revocation;

import static io.gossip.spring.loadbalancer.Caller.bean;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.revocation.Revocation;
import io.gossip.revocation.RevocationSource;
import io.gossip.spring.autoconfigure.GossipRevocationAutoConfiguration;
import io.gossip.spring.loadbalancer.Caller;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.aot.hint.RuntimeHints;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.beans.factory.InitializingBean;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.ssl.SslAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.cloud.client.DefaultServiceInstance;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.loadbalancer.core.ServiceInstanceListSupplier;
import org.springframework.cloud.loadbalancer.support.LoadBalancerClientFactory;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationListener;
import org.springframework.context.annotation.Bean;
import org.springframework.context.aot.AbstractAotProcessor;
import org.springframework.context.event.ContextRefreshedEvent;
import org.springframework.context.support.GenericApplicationContext;
import reactor.core.publisher.Flux;

/** An application's own list loses revoked instances, and keeps its class and its callbacks. */
@ExtendWith(OutputCaptureExtension.class)
class RevocationFilterTest {

  private final Callbacks callbacks = new Callbacks(new ArrayList<>());

  @Test
  void listIsInjectedAndCastByItsClass() {
    revoking(OwnList.class, UsesList.class)
        .run(context -> {
          assertThatOnlyTheGoodInstanceIsListed(context);
          assertThat(bean(context, ServiceInstanceListSupplier.class))
              .isSameAs(bean(context, UsesList.class).list());
        });
    assertThat(callbacks.names()).containsExactly("initialized", "refreshed", "destroyed");
  }

  @Test
  void listOfAFinalClassIsInjectedByItsClassWithAWarning(CapturedOutput log) {
    revoking(FinalList.class, UsesList.class)
        .run(context -> {
          assertThatOnlyTheGoodInstanceIsListed(context);
          assertThat(bean(context, UsesList.class).list()).isInstanceOf(FinalList.class);
        });
    assertThat(callbacks.names()).containsExactly("initialized", "refreshed", "destroyed");
    assertThat(log).contains("sees revoked instances", FinalList.class.getName());
  }

  @Test
  void listOfAFinalClassIsFilteredBehindSpringCloudsListForRetries() {
    revoking(FinalList.class, UsesList.class)
        .withPropertyValues("spring.cloud.loadbalancer.retry.enabled=true")
        .run(RevocationFilterTest::assertThatOnlyTheGoodInstanceIsListed);
  }

  @Test
  void listOfAFinalClassThatIsDeclaredByItsInterfaceKeepsItsCallbacks() {
    revoking(ByInterface.class).run(RevocationFilterTest::assertThatOnlyTheGoodInstanceIsListed);
    assertThat(callbacks.names()).containsExactly("initialized", "refreshed", "destroyed");
  }

  @Test
  void listInACircularReferenceIsFiltered() {
    revoking(CircularList.class, UsesList.class)
        .run(context ->
            assertThat(bean(context, UsesList.class).list().get().blockFirst()).hasSize(1));
  }

  @Test
  void withoutRevocationAListHasNoProxy() {
    caller(OwnList.class)
        .withBean(Callbacks.class, () -> callbacks)
        .run(context ->
            assertThat(bean(context, ServiceInstanceListSupplier.class))
                .isExactlyInstanceOf(OwnList.class));
  }

  @Test
  void buildAheadOfTimeDoesNotDecideWhetherAListIsFiltered() {
    revoking(FinalList.class)
        .withConfiguration(AutoConfigurations.of(SslAutoConfiguration.class))
        .withSystemProperties(AbstractAotProcessor.AOT_PROCESSING + "=true")
        .run(context -> {
          LoadBalancerClientFactory services = context.getBean(LoadBalancerClientFactory.class);
          GenericApplicationContext stock = services.buildContext("stock");
          services.registerBeans("stock", stock);
          stock.refreshForAotProcessing(new RuntimeHints());
          assertThat(stock.getBeanNamesForType(ServiceInstanceListSupplier.class)).hasSize(1);
        });
  }

  private static ApplicationContextRunner caller(Class<?>... configurations) {
    return Caller.with(configurations)
        .withConfiguration(AutoConfigurations.of(GossipRevocationAutoConfiguration.class));
  }

  private ApplicationContextRunner revoking(Class<?>... configurations) {
    return caller(configurations)
        .withBean(Callbacks.class, () -> callbacks)
        .withBean(
            RevocationSource.class, () -> () -> List.of(Revocation.member("bad", Instant.MAX)));
  }

  private static void assertThatOnlyTheGoodInstanceIsListed(ApplicationContext context) {
    assertThat(Caller.listed(context))
        .extracting(ServiceInstance::getInstanceId)
        .containsExactly("good");
  }

  record Callbacks(List<String> names) {}

  record UsesList(OwnList list) {}

  static class OwnList
      implements ServiceInstanceListSupplier,
          InitializingBean,
          ApplicationListener<ContextRefreshedEvent>,
          DisposableBean {

    private final Callbacks callbacks;

    OwnList(Callbacks callbacks) {
      this.callbacks = callbacks;
    }

    @Override
    public String getServiceId() {
      return "stock";
    }

    @Override
    public Flux<List<ServiceInstance>> get() {
      return Flux.just(
          List.of(
              new DefaultServiceInstance("good", "stock", "127.0.0.1", 81, false, Map.of()),
              new DefaultServiceInstance("bad", "stock", "127.0.0.1", 82, false, Map.of())));
    }

    @Override
    public void afterPropertiesSet() {
      callbacks.names().add("initialized");
    }

    @Override
    public void onApplicationEvent(ContextRefreshedEvent event) {
      callbacks.names().add("refreshed");
    }

    @Override
    public void destroy() {
      callbacks.names().add("destroyed");
    }
  }

  static final class FinalList extends OwnList {

    FinalList(Callbacks callbacks) {
      super(callbacks);
    }
  }

  static class CircularList extends OwnList {

    CircularList(Callbacks callbacks) {
      super(callbacks);
    }

    @Autowired
    void setUser(UsesList user) {}
  }

  static class ByInterface {

    @Bean
    ServiceInstanceListSupplier list(Callbacks callbacks) {
      return new FinalList(callbacks);
    }
  }
}
