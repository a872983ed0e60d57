package io.gossip.spring.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.spring.Cluster;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.cloud.client.loadbalancer.LoadBalanced;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.http.client.ReactorResourceFactory;
import org.springframework.http.client.reactive.ClientHttpConnector;
import org.springframework.web.reactive.function.client.WebClient;

/** How long the loops and connections of Reactor Netty last. */
class ReactorLoopsTest {

  private final Cluster cluster = new Cluster();
  private final Servers servers = new Servers();

  @AfterEach
  void stop() {
    cluster.close();
    servers.close();
  }

  @Test
  void theyEndAfterTheLastBeanHasCalledWithAWebClient() {
    cluster.plain("books", Servers.offering(servers.start("books")));
    ConfigurableApplicationContext desk = cluster.plain(Desk.class, "desk");
    Cluster.awaitInstances(desk, "books", 1);
    ReactorResourceFactory resources = desk.getBean(ReactorResourceFactory.class);
    Job job = desk.getBean(Job.class);
    job.call();

    desk.close();

    assertThat(job.answers).containsExactly("books", "books");
    assertThat(resources.isRunning()).isFalse();
  }

  @Test
  void theyKeepTheirSettingsAndEndWithAStopOfTheContextAsBeforeACheckpoint() {
    ConfigurableApplicationContext desk = cluster.plain("desk");
    ReactorResourceFactory resources = desk.getBean(ReactorResourceFactory.class);
    assertThat(resources.isUseGlobalResources()).isFalse();

    desk.stop();
    assertThat(resources.isRunning()).isFalse();

    desk.start();
    assertThat(resources.isRunning()).isTrue();
  }

  static class Job implements DisposableBean {
    final List<String> answers = new ArrayList<>();
    private final WebClient client;

    Job(WebClient client) {
      this.client = client;
    }

    void call() {
      answers.add(
          client
              .get()
              .uri("http://books/who")
              .retrieve()
              .bodyToMono(String.class)
              .blockOptional(Duration.ofSeconds(10))
              .orElseThrow());
    }

    @Override
    public void destroy() {
      call();
    }
  }

  static class Desk {

    @Bean
    @LoadBalanced
    WebClient.Builder web(ClientHttpConnector boots) {
      return WebClient.builder().clientConnector(boots);
    }

    @Bean
    Job job(WebClient.Builder builder) {
      return new Job(builder.build());
    }
  }
}
