package io.gossip.spring.bench;

import io.gossip.GossipNode;
import io.gossip.membership.Member;
import io.gossip.membership.Membership;
import io.gossip.spring.addressee.Addressee;
import io.gossip.spring.autoconfigure.GossipAutoConfiguration;
import io.gossip.spring.autoconfigure.GossipDiscoveryClientAutoConfiguration;
import io.gossip.spring.autoconfigure.GossipLoadBalancerAutoConfiguration;
import io.gossip.spring.autoconfigure.GossipTrafficAutoConfiguration;
import io.gossip.spring.service.GossipServices;
import io.gossip.spring.service.Members;
import java.io.IOException;
import java.net.URI;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Fork;
import org.openjdk.jmh.annotations.Measurement;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.TearDown;
import org.openjdk.jmh.annotations.Warmup;
import org.openjdk.jmh.infra.Blackhole;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.cloud.client.discovery.composite.CompositeDiscoveryClientAutoConfiguration;
import org.springframework.cloud.client.discovery.simple.SimpleDiscoveryClientAutoConfiguration;
import org.springframework.cloud.client.loadbalancer.LoadBalancerInterceptor;
import org.springframework.cloud.commons.util.UtilAutoConfiguration;
import org.springframework.cloud.loadbalancer.config.BlockingLoadBalancerClientAutoConfiguration;
import org.springframework.cloud.loadbalancer.config.LoadBalancerAutoConfiguration;
import org.springframework.cloud.loadbalancer.config.LoadBalancerCacheAutoConfiguration;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.http.HttpMethod;
import org.springframework.http.HttpRequest;
import org.springframework.http.HttpStatus;
import org.springframework.http.client.ClientHttpResponse;
import org.springframework.mock.http.client.MockClientHttpRequest;
import org.springframework.mock.http.client.MockClientHttpResponse;

/** All that the load balancer adds to a call of a {@code RestClient}: without socket and body. */
@State(Scope.Benchmark)
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.NANOSECONDS)
@Fork(
    value = 3,
    jvmArgs = {"-Xms256m", "-Xmx256m", "-XX:+AlwaysPreTouch"})
@Warmup(iterations = 20, time = 1) // on two cores the compiler may work for more than ten seconds
@Measurement(iterations = 10, time = 1)
public class CallBenchmark {

  private static final byte[] BODY = {};

  /** Instances of the service. */
  @Param({"5", "500"})
  public int instances;

  /** Whether the application has the starter, or Spring Cloud's round robin over a cached list. */
  @Param({"false", "true"})
  public boolean starter;

  /** With {@code share}, one instance has a tenth of the calls; with {@code lane}, it has all. */
  @Param("none")
  public String routing;

  private final HttpRequest request =
      new MockClientHttpRequest(HttpMethod.GET, URI.create("http://stock/apples"));
  private final ClientHttpResponse answer = new MockClientHttpResponse(BODY, HttpStatus.OK);
  private ConfigurableApplicationContext context;
  private LoadBalancerInterceptor interceptor;

  /** Starts an application. With the starter, its view is made up. */
  @Setup
  public void start() {
    List<String> properties =
        new ArrayList<>(
            List.of(
                "gossip.enabled=" + starter,
                "gossip.bind.host=127.0.0.1",
                "gossip.bind.port=0",
                "logging.level.root=error",
                "spring.main.banner-mode=off",
                "spring.cloud.config.enabled=false",
                "spring.cloud.loadbalancer.retry.enabled=false"));
    for (int i = 0; i < instances && !starter; i++) {
      properties.add(
          "spring.cloud.discovery.client.simple.instances.stock["
              + i
              + "].uri=http://10.0.0.1:"
              + (81 + i));
    }
    Member[] fleet = Members.fleet("stock", instances);
    Arrays.setAll(fleet, i -> Members.with(fleet[i], Addressee.STATE_KEY, "web"));
    fleet[0] = Members.with(fleet[0], "service.version", "2");
    if (routing.equals("lane")) {
      fleet[0] =
          Members.with(Members.with(fleet[0], "service.lane", "ada"), "service.lane-of", "stock");
      request.getHeaders().set("Gossip-Lane", "ada");
    }
    Membership view = Members.view(Members.member("self", Map.of()), fleet);
    context =
        new SpringApplicationBuilder(Caller.class)
            .web(WebApplicationType.NONE)
            .properties(properties.toArray(String[]::new))
            .initializers(each -> each.getBeanFactory().addBeanPostProcessor(new MadeUpView(view)))
            .run();
    if (routing.equals("share")) {
      context.getBean(GossipNode.class).settings().set("gossip.traffic.stock", "2=10");
    }
    interceptor = context.getBean(LoadBalancerInterceptor.class);
  }

  /** Ends the application. */
  @TearDown
  public void stop() {
    context.close();
  }

  /** Chooses an instance, puts it into the URL, and reports the start and the end of the call. */
  @Benchmark
  public ClientHttpResponse call(Blackhole network) throws IOException {
    return interceptor.intercept(
        request,
        BODY,
        (chosen, body) -> {
          network.consume(chosen.getURI());
          return answer;
        });
  }

  /** Does the same without the URL. */
  @Benchmark
  public ClientHttpResponse withoutUrl() throws IOException {
    return interceptor.intercept(request, BODY, (chosen, body) -> answer);
  }

  @ImportAutoConfiguration({
    GossipAutoConfiguration.class,
    GossipDiscoveryClientAutoConfiguration.class,
    GossipLoadBalancerAutoConfiguration.class,
    GossipTrafficAutoConfiguration.class,
    UtilAutoConfiguration.class,
    SimpleDiscoveryClientAutoConfiguration.class,
    CompositeDiscoveryClientAutoConfiguration.class,
    LoadBalancerAutoConfiguration.class,
    LoadBalancerCacheAutoConfiguration.class,
    BlockingLoadBalancerClientAutoConfiguration.class,
    org.springframework.cloud.client.loadbalancer.LoadBalancerAutoConfiguration.class
  })
  static class Caller {}

  private record MadeUpView(Membership view) implements BeanPostProcessor {

    @Override
    public Object postProcessAfterInitialization(Object bean, String name) {
      return bean instanceof GossipServices ? new GossipServices(() -> view, true) : bean;
    }
  }
}
