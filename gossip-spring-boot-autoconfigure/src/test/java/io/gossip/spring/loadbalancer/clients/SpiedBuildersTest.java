package io.gossip.spring.loadbalancer.clients;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.Mockito.doReturn;

import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.cloud.client.loadbalancer.LoadBalanced;
import org.springframework.context.annotation.Bean;
import org.springframework.test.context.bean.override.mockito.MockitoSpyBean;
import org.springframework.test.context.junit.jupiter.SpringJUnitConfig;
import org.springframework.web.client.RestClient;
import org.springframework.web.reactive.function.client.WebClient;

@SpringJUnitConfig(SpiedBuildersTest.Builders.class)
class SpiedBuildersTest {

  @MockitoSpyBean RestClient.Builder rest;
  @MockitoSpyBean WebClient.Builder web;

  @Test
  void aTestOfTheApplicationCanStubItsLoadBalancedBuilders() {
    RestClient blocking = RestClient.create();
    WebClient reactive = WebClient.create();

    doReturn(blocking).when(rest).build();
    doReturn(reactive).when(web).build();

    assertThat(rest.build()).isSameAs(blocking);
    assertThat(web.build()).isSameAs(reactive);
  }

  static class Builders {

    @Bean
    static RequestFactories factories(ConfigurableListableBeanFactory beans) {
      return new RequestFactories(beans, true);
    }

    @Bean
    static WebClientBuilders webClientBuilders(ConfigurableListableBeanFactory beans) {
      return new WebClientBuilders(beans);
    }

    @Bean
    @LoadBalanced
    RestClient.Builder rest() {
      return RestClient.builder();
    }

    @Bean
    @LoadBalanced
    WebClient.Builder web() {
      return WebClient.builder();
    }
  }
}
