package soaked;

import io.gossip.spring.message.ClusterMessage;
import io.gossip.spring.message.ClusterMessages;
import io.gossip.spring.settings.ClusterSettings;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.boot.restclient.autoconfigure.RestClientBuilderConfigurer;
import org.springframework.cloud.client.loadbalancer.LoadBalanced;
import org.springframework.context.annotation.Bean;
import org.springframework.context.event.EventListener;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.client.RestClient;

/** Calls its own service, publishes messages and writes settings, without end. */
@SpringBootApplication
@EnableScheduling
@RestController
public class Soaked {
  @ClusterMessage("tick")
  record Tick(String host, long process, long number) {}

  final AtomicLong calls = new AtomicLong();
  final AtomicLong failedCalls = new AtomicLong();
  final AtomicLong messages = new AtomicLong();
  final AtomicLong messagesOutOfOrder = new AtomicLong();

  private final Map<String, Tick> lastTicks = new ConcurrentHashMap<>();
  private final AtomicLong published = new AtomicLong();
  private final String host;
  private final RestClient client;
  private final ClusterMessages cluster;
  private final ClusterSettings settings;

  Soaked(
      @Value("${host}") String host,
      @LoadBalanced RestClient.Builder clients,
      ClusterMessages cluster,
      ClusterSettings settings) {
    this.host = host;
    this.client = clients.baseUrl("http://soaked").build();
    this.cluster = cluster;
    this.settings = settings;
  }

  public static void main(String[] args) throws Exception {
    SpringApplication.run(Soaked.class, args).getBean(Figures.class).printForEachLineOfInput();
  }

  @Bean
  @LoadBalanced
  static RestClient.Builder clients(RestClientBuilderConfigurer defaults) {
    return defaults.configure(RestClient.builder());
  }

  @GetMapping("/host")
  String host() {
    return host;
  }

  @Scheduled(fixedDelay = 200)
  void call() {
    calls.incrementAndGet();
    try {
      client.get().uri("/host").retrieve().body(String.class);
    } catch (RuntimeException e) {
      failedCalls.incrementAndGet();
    }
  }

  @Scheduled(fixedDelay = 200)
  void publish() {
    cluster.publish(new Tick(host, ProcessHandle.current().pid(), published.incrementAndGet()));
  }

  @Scheduled(initialDelay = 10_000, fixedDelay = 10_000)
  void writeSetting() {
    settings.set("soak.key" + published.get() % 20, host + "-" + published);
  }

  @EventListener
  void received(Tick tick) {
    messages.incrementAndGet();
    Tick last = lastTicks.put(tick.host, tick);
    if (last != null && last.process == tick.process && last.number >= tick.number) {
      messagesOutOfOrder.incrementAndGet();
    }
  }
}
