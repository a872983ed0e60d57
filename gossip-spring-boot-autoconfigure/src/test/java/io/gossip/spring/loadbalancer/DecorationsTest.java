package io.gossip.spring.loadbalancer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.gossip.GossipNode;
import io.gossip.membership.Member;
import io.gossip.membership.Membership;
import io.gossip.spring.service.GossipServices;
import io.gossip.spring.service.Members;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.loadbalancer.DefaultRequest;
import org.springframework.cloud.client.loadbalancer.HintRequestContext;
import org.springframework.cloud.client.loadbalancer.LoadBalancerClient;
import org.springframework.cloud.client.loadbalancer.Request;
import org.springframework.cloud.client.loadbalancer.RequestData;
import org.springframework.cloud.client.loadbalancer.RequestDataContext;
import org.springframework.cloud.loadbalancer.annotation.LoadBalancerClients;
import org.springframework.cloud.loadbalancer.core.ServiceInstanceListSupplier;
import org.springframework.cloud.loadbalancer.support.LoadBalancerClientFactory;
import org.springframework.cloud.loadbalancer.support.ServiceInstanceListSuppliers;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.http.HttpMethod;
import org.springframework.web.reactive.function.client.ClientRequest;
import org.springframework.web.reactive.function.client.WebClient;

/** Checks how Spring Cloud's load balancer options change the choice from the live view. */
class DecorationsTest {

  private static final String SESSIONS =
      "spring.cloud.loadbalancer.configurations=request-based-sticky-session";
  private static final Member SELF = Members.member("self", Map.of());
  private static final Member NEAR =
      Members.inZone(Members.with(Members.serving("near", "stock", 81), "meta.hint", "blue"), "a");
  private static final Member FAR = Members.inZone(Members.serving("far", "stock", 82), "b");

  private static final AtomicReference<Membership> VIEW = new AtomicReference<>(Members.view(SELF));

  private final ApplicationContextRunner runner =
      new ApplicationContextRunner()
          .withUserConfiguration(Application.class)
          .withPropertyValues(
              "gossip.cluster-name=test-" + UUID.randomUUID(),
              "gossip.bind.host=127.0.0.1",
              "gossip.bind.port=0",
              "gossip.instance.zone=a",
              "spring.cloud.loadbalancer.retry.enabled=false");

  @Test
  void roundRobinGoesRoundAndFollowsTheView() {
    VIEW.set(Members.view(SELF, NEAR, FAR));
    runner.run(context -> {
      assertThat(picks(context, 4)).containsExactlyInAnyOrder("near", "far", "near", "far");
      VIEW.set(Members.view(SELF, FAR));
      assertThat(picks(context, 4)).containsOnly("far");
      VIEW.set(Members.view(SELF));
      assertThat(context.getBean(LoadBalancerClient.class).choose("stock")).isNull();
    });
  }

  @Test
  void suspectsArePickedOnlyWhenNothingElseIsAlive() {
    VIEW.set(Members.view(SELF, Members.suspected(NEAR), FAR));
    runner.run(context -> {
      assertThat(picks(context, 4)).containsOnly("far");
      VIEW.set(Members.view(SELF, Members.suspected(NEAR)));
      assertThat(picks(context, 4)).containsOnly("near");
    });
  }

  @Test
  void anInstanceWithWeightZeroIsNotPicked() {
    VIEW.set(Members.view(SELF, NEAR, Members.with(FAR, "service.weight", "0")));
    runner.run(context -> assertThat(picks(context, 4)).containsOnly("near"));
  }

  @Test
  void theOwnZoneIsPreferred() {
    VIEW.set(Members.view(SELF, NEAR, FAR));
    runner
        .withPropertyValues("spring.cloud.loadbalancer.configurations=zone-preference")
        .run(context -> {
          assertThat(picks(context, 4)).containsOnly("near");
          VIEW.set(Members.view(SELF, FAR));
          assertThat(picks(context, 4)).containsOnly("far");
        });
  }

  @Test
  void weightsAreFollowed() {
    VIEW.set(Members.view(SELF, Members.with(NEAR, "service.weight", "3"), FAR));
    runner
        .withPropertyValues("spring.cloud.loadbalancer.clients.stock.configurations=weighted")
        .run(context -> assertThat(picks(context, 8)).filteredOn("near"::equals).hasSize(6));
  }

  @Test
  void aLightInstanceGetsItsShareOfEachFewCalls() {
    VIEW.set(
        Members.view(
            SELF,
            Members.with(NEAR, "service.weight", "100"),
            Members.with(FAR, "service.weight", "100"),
            Members.with(Members.serving("light", "stock", 83), "service.weight", "33")));
    runner
        .withPropertyValues("spring.cloud.loadbalancer.configurations=weighted")
        .run(context -> {
          List<String> picks = picks(context, 233);
          assertThat(picks).filteredOn("light"::equals).hasSize(33);
          for (int i = 21; i < picks.size(); i++) {
            assertThat(picks.subList(i - 21, i)).filteredOn("light"::equals).hasSizeBetween(2, 4);
          }
        });
  }

  @Test
  void weightsAreAppliedAgainOnlyWhenTheInstancesChange() {
    Member heavy = Members.with(NEAR, "service.weight", "1000000");
    VIEW.set(Members.view(SELF, heavy, Members.suspected(FAR)));
    runner
        .withPropertyValues("spring.cloud.loadbalancer.configurations=weighted")
        .run(context -> {
          NarrowedList first =
              (NarrowedList) Objects.requireNonNull(supplier(context).get().blockFirst());
          NarrowedList second =
              (NarrowedList) Objects.requireNonNull(supplier(context).get().blockFirst());
          assertThat(second.size()).isEqualTo(1_000_001);
          assertThat(second.preferred()).isSameAs(first.preferred()).hasSize(1);

          VIEW.set(Members.view(SELF, Members.suspected(heavy), FAR));
          assertThat(picks(context, 4)).containsOnly("far");
          VIEW.set(Members.view(SELF, Members.with(NEAR, "service.weight", "3"), FAR));
          assertThat(picks(context, 8)).filteredOn("near"::equals).hasSize(6);
          VIEW.set(Members.view(SELF));
          assertThat(context.getBean(LoadBalancerClient.class).choose("stock")).isNull();
        });
  }

  @Test
  void aHintSelectsBeforeASuspectIsAvoided() {
    VIEW.set(Members.view(SELF, NEAR, Members.suspected(Members.with(FAR, "meta.hint", "green"))));
    runner
        .withPropertyValues("spring.cloud.loadbalancer.configurations=hint")
        .run(context -> {
          Request<HintRequestContext> green = new DefaultRequest<>(new HintRequestContext("green"));
          assertThat(supplier(context).get(green).blockFirst())
              .extracting(ServiceInstance::getInstanceId)
              .containsExactly("far");
          assertThat(picks(context, 4)).containsOnly("near");
        });
  }

  @Test
  void aDefaultHintKeepsCallsWithoutOneFromACanary() {
    VIEW.set(Members.view(SELF, NEAR, Members.with(FAR, "meta.hint", "canary")));
    runner
        .withPropertyValues(
            "spring.cloud.loadbalancer.configurations=hint",
            "spring.cloud.loadbalancer.hint.default=blue")
        .run(context -> {
          LoadBalancerClient client = context.getBean(LoadBalancerClient.class);
          for (int i = 0; i < 4; i++) {
            int port = client.execute("stock", ServiceInstance::getPort);
            assertThat(port).isEqualTo(81);
          }
        });
  }

  @Test
  void withoutSpillOverTheZoneIsASelection() {
    VIEW.set(Members.view(SELF, Members.suspected(NEAR), FAR));
    ApplicationContextRunner zoned =
        runner.withPropertyValues("spring.cloud.loadbalancer.configurations=zone-preference");
    zoned.run(context -> assertThat(picks(context, 4)).containsOnly("far"));
    zoned
        .withPropertyValues("gossip.loadbalancer.zone-spill-over=false")
        .run(context -> assertThat(picks(context, 4)).containsOnly("near"));
  }

  @Test
  void theListKeepsASuspectForBalancersThatSelectUnlessAPropertySaysOtherwise() {
    VIEW.set(Members.view(SELF, Members.suspected(NEAR), FAR));
    for (String configuration : List.of("default", "weighted", "zone-preference")) {
      ApplicationContextRunner configured =
          runner.withPropertyValues("spring.cloud.loadbalancer.configurations=" + configuration);
      configured.run(context -> {
        assertThat(supplier(context).get().blockFirst()).as(configuration).hasSize(2);
        assertThat(picks(context, 4)).as(configuration).containsOnly("far");
      });
      configured
          .withPropertyValues("gossip.loadbalancer.avoid-in-lists=true")
          .run(context ->
              assertThat(supplier(context).get().blockFirst())
                  .extracting(ServiceInstance::getInstanceId)
                  .containsExactly("far"));
    }
  }

  @Test
  void aSessionStaysWhateverOtherCookiesItsHeaderHas() {
    VIEW.set(Members.view(SELF, NEAR, FAR));
    runner
        .withPropertyValues(SESSIONS)
        .run(context -> {
          for (String header :
              List.of(
                  "sc-lb-instance-id=far",
                  "JSESSIONID=a==; sc-lb-instance-id=far",
                  "sc-lb-instance-id=\"far\";flag; JSESSIONID=a")) {
            assertThat(forCookies(context, header)).as(header).containsExactly("far");
          }
          assertThat(forCookies(context, "my-sc-lb-instance-id=far")).hasSize(2);
        });
  }

  @Test
  void anInstanceThatWantsNoNewSessionsKeepsItsOwnAndTakesOthersOnlyIfItIsAlone() {
    Member draining = Members.with(FAR, "meta.new-sessions", "false");
    VIEW.set(Members.view(SELF, NEAR, draining));
    runner
        .withPropertyValues(SESSIONS)
        .run(context -> {
          assertThat(forCookies(context, "sc-lb-instance-id=far")).containsExactly("far");
          assertThat(forCookies(context, "sc-lb-instance-id=gone")).containsExactly("near");
          assertThat(picks(context, 4)).containsOnly("near");
          VIEW.set(Members.view(SELF, draining));
          assertThat(picks(context, 2)).containsOnly("far");
        });
  }

  @Test
  void eachServiceCanHaveACookieOfItsOwn() {
    VIEW.set(Members.view(SELF, NEAR, FAR));
    runner
        .withPropertyValues(SESSIONS)
        .run(context ->
            assertThat(
                    forCookies(context, "sc-lb-instance-id-shop=near; sc-lb-instance-id-stock=far"))
                .containsExactly("far"));
  }

  @Test
  void newSessionsFollowZoneAndWeightsWhileOthersStayInAnyZone() {
    Member heavy =
        Members.with(
            Members.inZone(Members.serving("heavy", "stock", 83), "a"), "service.weight", "3");
    VIEW.set(Members.view(SELF, NEAR, heavy, FAR));
    for (boolean spillsOver : List.of(true, false)) {
      runner
          .withPropertyValues(
              SESSIONS + ", weighted,zone-preference",
              "gossip.loadbalancer.zone-spill-over=" + spillsOver)
          .run(context -> {
            assertThat(picks(context, 4))
                .containsExactlyInAnyOrder("near", "heavy", "heavy", "heavy");
            assertThat(forCookies(context, "sc-lb-instance-id=far")).containsExactly("far");
          });
    }
  }

  @Test
  void callsThatAlternateBetweenTwoSelectionsReachAllInstancesOfEach() {
    VIEW.set(
        Members.view(
            SELF,
            NEAR,
            Members.with(FAR, "meta.hint", "blue"),
            Members.with(Members.serving("lime", "stock", 83), "meta.hint", "green"),
            Members.with(Members.serving("mint", "stock", 84), "meta.hint", "green")));
    runner
        .withPropertyValues("spring.cloud.loadbalancer.configurations=hint")
        .run(context -> {
          LoadBalancerClient client = context.getBean(LoadBalancerClient.class);
          assertThat(List.of("blue", "green", "blue", "green"))
              .map(hint ->
                  Objects.requireNonNull(
                          client.choose(
                              "stock", new DefaultRequest<>(new HintRequestContext(hint))))
                      .getInstanceId())
              .containsExactlyInAnyOrder("near", "far", "lime", "mint");
        });
  }

  @Test
  void theSameInstanceIsPreferred() {
    VIEW.set(Members.view(SELF, NEAR, FAR));
    runner
        .withPropertyValues("spring.cloud.loadbalancer.configurations=same-instance-preference")
        .run(context -> assertThat(new HashSet<>(picks(context, 6))).hasSize(1));
  }

  @Test
  void healthChecksHaveAListOfTheirOwn() {
    runner
        .withPropertyValues("spring.cloud.loadbalancer.configurations=health-check")
        .run(context -> {
          assertThat(supplier(context).getClass().getSimpleName())
              .isNotEqualTo(GossipServiceInstanceListSupplier.class.getSimpleName());
          assertThat(
                  context
                      .getBean(LoadBalancerClientFactory.class)
                      .getInstances("stock", GossipServiceInstanceListSupplier.class))
              .isEmpty();
        });
  }

  @Test
  void healthChecksFindAnInstanceThatStartsLater() {
    VIEW.set(Members.view(SELF, NEAR));
    runner
        .withPropertyValues(
            "spring.cloud.loadbalancer.configurations=health-check",
            "spring.cloud.loadbalancer.health-check.path.stock=")
        .run(context -> {
          assertThat(picks(context, 2)).containsOnly("near");
          VIEW.set(Members.view(SELF, FAR));
          await().untilAsserted(() -> assertThat(picks(context, 2)).containsOnly("far"));
        });
  }

  @Test
  void aRoundOfHealthChecksLeavesTheirCallsToInstancesThatHaveNotAnsweredYet() {
    ServiceInstance near = Stock.instance(NEAR);
    ServiceInstance far = Stock.instance(FAR);
    ServiceInstance[] passed = {near, far};
    AtomicLong now = new AtomicLong();
    CheckedList list =
        new CheckedList(
            ServiceInstanceListSuppliers.from("stock", passed),
            ServiceInstanceListSuppliers.from("stock", near, far),
            Duration.ofSeconds(5),
            now::get);
    assertThat(list.get().blockFirst()).containsExactly(near, far);

    passed[1] = Stock.instance(Members.serving("gone", "stock", 83));
    assertThat(list.get().blockFirst()).containsExactly(near, far);
    now.set(Duration.ofSeconds(6).toNanos());
    assertThat(list.get().blockFirst()).containsExactly(near);
  }

  @Test
  @ExtendWith(OutputCaptureExtension.class)
  void ownHealthChecksThatNeverAskAgainArePointedOut(CapturedOutput output) {
    record Checks() {
      @Bean
      ServiceInstanceListSupplier checked(ConfigurableApplicationContext context) {
        return ServiceInstanceListSupplier.builder()
            .withBlockingDiscoveryClient()
            .withHealthChecks(WebClient.create())
            .withCaching()
            .build(context);
      }
    }
    Caller.with(Checks.class)
        .run(context -> Caller.bean(context, ServiceInstanceListSupplier.class));
    assertThat(output).contains("refetch-instances=true");
  }

  @Test
  void aListOfTheApplicationWins() {
    runner
        .withUserConfiguration(OwnList.class)
        .run(context -> assertThat(picks(context, 2)).containsOnly("own"));
  }

  private static ServiceInstanceListSupplier supplier(ApplicationContext context) {
    ServiceInstanceListSupplier supplier =
        context
            .getBean(LoadBalancerClientFactory.class)
            .getInstance("stock", ServiceInstanceListSupplier.class);
    assertThat(supplier).isNotNull();
    return supplier;
  }

  private static List<String> forCookies(ApplicationContext context, String header) {
    ClientRequest call =
        ClientRequest.create(HttpMethod.GET, URI.create("http://stock/"))
            .header("Cookie", header)
            .build();
    return Objects.requireNonNull(
            supplier(context)
                .get(new DefaultRequest<>(new RequestDataContext(new RequestData(call))))
                .blockFirst())
        .stream()
        .map(each -> String.valueOf(each.getInstanceId()))
        .toList();
  }

  private static List<String> picks(ApplicationContext context, int count) {
    LoadBalancerClient client = context.getBean(LoadBalancerClient.class);
    List<String> picks = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      ServiceInstance picked = client.choose("stock");
      picks.add(picked == null ? "none" : String.valueOf(picked.getInstanceId()));
    }
    return picks;
  }

  @Configuration(proxyBeanMethods = false)
  @EnableAutoConfiguration
  static class Application {

    @Bean
    GossipServices gossipServices(GossipNode node) {
      assertThat(node.isRunning()).isFalse();
      return new GossipServices(VIEW::get, true);
    }
  }

  @Configuration(proxyBeanMethods = false)
  @LoadBalancerClients(defaultConfiguration = OwnSupplier.class)
  static class OwnList {}

  static class OwnSupplier {

    @Bean
    ServiceInstanceListSupplier ownSupplier() {
      return new OneInstance("stock");
    }
  }
}
