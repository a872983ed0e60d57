package io.gossip.spring.loadbalancer.clients;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.springframework.aot.hint.RuntimeHints;
import org.springframework.aot.hint.predicate.RuntimeHintsPredicates;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.restclient.autoconfigure.RestClientBuilderConfigurer;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.cloud.client.loadbalancer.LoadBalanced;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Scope;
import org.springframework.http.client.JdkClientHttpRequestFactory;
import org.springframework.web.client.RestClient;
import org.springframework.web.client.RestTemplate;

@SuppressWarnings("removal") // RestTemplate, in the newest Spring
class RequestFactoriesTest {

  private static final String FACTORY = "clientRequestFactory";

  private final ApplicationContextRunner plain =
      new ApplicationContextRunner().withUserConfiguration(Plain.class);
  private final ApplicationContextRunner both = plain.withUserConfiguration(Balanced.class);

  @Test
  void aLoadBalancedClientIsWatchedWheneverItGetsItsFactory() {
    both.run(context -> {
      RestClient.Builder builder = context.getBean("balancedBuilder", RestClient.Builder.class);
      assertThat(builder.build()).extracting(FACTORY).isInstanceOf(WatchedRequestFactory.class);
      assertThat(
              builder
                  .clone()
                  .apply(copy -> copy.requestFactory(new JdkClientHttpRequestFactory()))
                  .build())
          .extracting(FACTORY)
          .isInstanceOf(WatchedRequestFactory.class);
      assertThat(builder.baseUrl("http://stock")).isSameAs(builder).isEqualTo(builder);
      assertThat(context.getBean("balancedTemplate", RestTemplate.class).getRequestFactory())
          .isInstanceOf(WatchedRequestFactory.class);
    });
  }

  @Test
  void otherClientsStayAsTheyAre() {
    both.run(context -> {
      RestClient.Builder builder = context.getBean("plainBuilder", RestClient.Builder.class);
      assertThat(builder).hasSameClassAs(RestClient.builder());
      assertThat(builder.build()).extracting(FACTORY).isNotInstanceOf(WatchedRequestFactory.class);
      assertThat(context.getBean("plainTemplate", RestTemplate.class).getRequestFactory())
          .hasSameClassAs(new RestTemplate().getRequestFactory());
    });
  }

  @Test
  void soDoesTheConfigurerOfAnApplicationWithoutALoadBalancedBuilder() {
    plain.run(context ->
        assertThat(context.getBean(RestClientBuilderConfigurer.class))
            .isExactlyInstanceOf(RestClientBuilderConfigurer.class));
  }

  @Test
  void aNativeImageHasTheProxyOfTheBuilder() {
    RuntimeHints hints = new RuntimeHints();

    new RequestFactories.Hints().registerHints(hints, getClass().getClassLoader());

    assertThat(hints)
        .matches(RuntimeHintsPredicates.proxies().forInterfaces(RestClient.Builder.class));
  }

  static class Plain {

    @Bean
    static RequestFactories factories(ConfigurableListableBeanFactory beans) {
      return new RequestFactories(beans, true);
    }

    @Bean
    RestClientBuilderConfigurer configurer() {
      return new RestClientBuilderConfigurer();
    }

    @Bean
    @Scope("prototype")
    RestClient.Builder plainBuilder(RestClientBuilderConfigurer boot) {
      return boot.configure(RestClient.builder());
    }

    @Bean
    RestTemplate plainTemplate() {
      return new RestTemplate();
    }
  }

  static class Balanced {

    @Bean
    @LoadBalanced
    @Scope("prototype")
    RestClient.Builder balancedBuilder(RestClientBuilderConfigurer boot) {
      return boot.configure(RestClient.builder());
    }

    @Bean
    @LoadBalanced
    RestTemplate balancedTemplate() {
      return new RestTemplate();
    }
  }
}
