package fleet.soaked;

import fleet.Ledger;
import fleet.Load;
import fleet.Orders;
import fleet.ThroughRestClient;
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
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.context.event.EventListener;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.web.client.RestClient;

/** Calls its own service, publishes messages and writes settings, without end. */
@SpringBootApplication
@EnableScheduling
@Import(Orders.class)
public class Soaked {
  @ClusterMessage("tick")
  record Tick(String host, long process, long number) {}

  final AtomicLong messages = new AtomicLong();
  final AtomicLong messagesOutOfOrder = new AtomicLong();

  private final Map<String, Tick> lastTicks = new ConcurrentHashMap<>();
  private final AtomicLong published = new AtomicLong();
  private final String host;
  private final ClusterMessages cluster;
  private final ClusterSettings settings;

  Soaked(@Value("${host}") String host, ClusterMessages cluster, ClusterSettings settings) {
    this.host = host;
    this.cluster = cluster;
    this.settings = settings;
  }

  public static void main(String[] args) throws Exception {
    ApplicationContext context = SpringApplication.run(Soaked.class, args);
    RestClient client = context.getBean(RestClient.Builder.class).build();
    Ledger.ready();
    Load.start(new ThroughRestClient(client), context.getEnvironment());
    context.getBean(Figures.class).printForEachLineOfInput();
  }

  @Bean
  @LoadBalanced
  static RestClient.Builder clients(RestClientBuilderConfigurer defaults) {
    return defaults.configure(RestClient.builder());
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
