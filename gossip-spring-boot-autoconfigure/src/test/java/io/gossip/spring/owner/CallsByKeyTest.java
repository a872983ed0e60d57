package io.gossip.spring.owner;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.membership.Member;
import io.gossip.membership.Membership;
import io.gossip.spring.Cluster;
import io.gossip.spring.discovery.GossipServiceInstance;
import io.gossip.spring.loadbalancer.calls.CallTable;
import io.gossip.spring.loadbalancer.calls.ServiceCalls;
import io.gossip.spring.service.GossipServices;
import io.gossip.spring.service.Members;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.cloud.client.DefaultServiceInstance;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.discovery.DiscoveryClient;
import org.springframework.cloud.client.loadbalancer.DefaultRequest;
import org.springframework.cloud.client.loadbalancer.LoadBalancerClient;
import org.springframework.cloud.client.loadbalancer.Request;
import org.springframework.cloud.client.loadbalancer.RequestData;
import org.springframework.cloud.client.loadbalancer.RequestDataContext;
import org.springframework.cloud.client.loadbalancer.RetryableRequestContext;
import org.springframework.cloud.loadbalancer.annotation.LoadBalancerClientSpecification;
import org.springframework.cloud.loadbalancer.core.RandomLoadBalancer;
import org.springframework.cloud.loadbalancer.core.ServiceInstanceListSupplier;
import org.springframework.cloud.loadbalancer.support.ServiceInstanceListSuppliers;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.http.HttpMethod;
import org.springframework.mock.http.client.MockClientHttpRequest;

class CallsByKeyTest {

  private static final Member SELF = Members.member("self", Map.of());
  private static final List<String> KEYS = IntStream.range(0, 60).mapToObj(i -> "k" + i).toList();

  private final Member[] fleet = Members.fleet("my-carts", 4);
  private final AtomicReference<Membership> view = new AtomicReference<>(Members.view(SELF, fleet));
  private final ApplicationContextRunner runner =
      new ApplicationContextRunner()
          .withUserConfiguration(Cluster.Application.class)
          .withBean(GossipServices.class, () -> new GossipServices(view::get, true))
          .withPropertyValues(
              "gossip.cluster-name=test-" + UUID.randomUUID(),
              "gossip.bind.host=127.0.0.1",
              "gossip.bind.port=0",
              "gossip.instance.zone=a",
              "gossip.owners.header.my-carts=X-User");

  @ParameterizedTest
  @ValueSource(strings = {"default", "zone-preference,weighted", "same-instance-preference"})
  void keyReachesItsOwnerEvenIfThatIsSuspectedOrInAnotherZone(String configurations) {
    fleet[0] = Members.suspected(fleet[0]);
    fleet[1] = Members.with(Members.inZone(fleet[1], "a"), "service.weight", "2");
    view.set(Members.view(SELF, fleet));
    runner
        .withPropertyValues("spring.cloud.loadbalancer.configurations=" + configurations)
        .run(CallsByKeyTest::assertOwnersAreChosen);
  }

  @ParameterizedTest
  @ValueSource(classes = {ListOfCopies.class, RandomBalancer.class})
  void keyReachesItsOwnerWithAListOrBalancerOfTheApplication(Class<?> own) {
    runner
        .withBean(
            LoadBalancerClientSpecification.class,
            () -> new LoadBalancerClientSpecification("my-carts", new Class<?>[] {own}))
        .run(CallsByKeyTest::assertOwnersAreChosen);
  }

  @Test
  void callsWithoutAKeyTakeTurnsBetweenThoseWithOne() {
    runner.run(context -> {
      List<String> chosen = new ArrayList<>();
      for (int i = 0; i < 4; i++) {
        choose(context, request("X-User", "ada"));
        chosen.add(choose(context, request("X-User", "")));
      }
      assertThat(chosen).doesNotHaveDuplicates();
    });
  }

  @Test
  void onlyTheKeysOfAnOwnerWithAClosedPortGoToTheirNextOwners() {
    runner.run(context -> {
      assertOwnersAreChosen(context);
      ServiceCalls calls = context.getBean(CallTable.class).of("my-carts");
      calls.portIsClosed(fleet[0].identity(), /* wasRefused= */ true);
      List<String> chosen =
          KEYS.stream().map(key -> choose(context, request("X-User", key))).toList();
      calls.portIsOpen(fleet[0].identity());
      assertOwnersAreChosen(context);
      view.set(Members.view(SELF, fleet[1], fleet[2], fleet[3]));
      assertThat(KEYS).map(key -> owner(context, key)).isEqualTo(chosen);
    });
  }

  @Test
  void retryStaysWithAnOwnerThatAcceptsConnections() {
    runner.run(context -> {
      ServiceInstance owner =
          new GossipServiceInstance(
              context.getBean(KeyOwners.class).of("my-carts").owner("ada").orElseThrow());
      Request<?> retry =
          new DefaultRequest<>(new RetryableRequestContext(owner, request("X-User", "ada")));
      assertThat(context.getBean(LoadBalancerClient.class).choose("my-carts", retry))
          .isEqualTo(owner);
    });
  }

  @Test
  void keyComesFromAFunctionOrFromOneOfSeveralCookies() {
    runner
        .withPropertyValues("gossip.owners.cookie.mycarts=user")
        .withBean(
            CallKey.class,
            () ->
                new CallKey(
                    "MY-CARTS",
                    request -> Objects.requireNonNull(request.getHeaders()).getFirst("From")))
        .run(context -> {
          for (String key : KEYS) {
            assertThat(choose(context, request("From", key))).isEqualTo(owner(context, key));
            assertThat(choose(context, request("Cookie", "user=" + key + "==; theme=dark")))
                .isEqualTo(owner(context, key + "=="));
          }
        });
  }

  @Test
  void functionSeesEachCookieOfAHeader() {
    runner
        .withBean(
            CallKey.class,
            () ->
                new CallKey(
                    "my-carts",
                    request -> Objects.requireNonNull(request.getCookies()).getFirst("user")))
        .run(context ->
            assertThat(KEYS)
                .allSatisfy(key ->
                    assertThat(choose(context, request("Cookie", "theme=dark; user=" + key)))
                        .isEqualTo(owner(context, key))));
  }

  @Test
  @ExtendWith(OutputCaptureExtension.class)
  void callerWhoseCallsNeverHaveAKeyIsWarnedOnce(CapturedOutput output) {
    runner.run(context -> KEYS.forEach(key -> choose(context, request("X-Other", key))));
    assertThat(output).containsOnlyOnce("No call to my-carts has had a key");
  }

  @Test
  void listOfHeadersStopsTheStart() {
    runner
        .withPropertyValues("gossip.owners.header.my-carts=X-A, X-B")
        .run(context ->
            assertThat(context)
                .getFailure()
                .rootCause()
                .hasMessageContaining(
                    "gossip.owners.header.my-carts must be the name of one header"));
  }

  private static void assertOwnersAreChosen(ApplicationContext context) {
    assertThat(KEYS)
        .allSatisfy(key ->
            assertThat(choose(context, request("x-user", key))).isEqualTo(owner(context, key)));
  }

  private static String owner(ApplicationContext context, String key) {
    return context
        .getBean(KeyOwners.class)
        .of("my-carts")
        .owner(key)
        .orElseThrow()
        .service()
        .instanceId();
  }

  private static RequestData request(String header, String value) {
    MockClientHttpRequest request = new MockClientHttpRequest(HttpMethod.GET, "http://my-carts/");
    request.getHeaders().add(header, value);
    return new RequestData(request);
  }

  private static String choose(ApplicationContext context, RequestData request) {
    ServiceInstance chosen =
        context
            .getBean(LoadBalancerClient.class)
            .choose("my-carts", new DefaultRequest<>(new RequestDataContext(request)));
    return String.valueOf(Objects.requireNonNull(chosen).getInstanceId());
  }

  static class ListOfCopies {
    @Bean
    ServiceInstanceListSupplier copies(DiscoveryClient discovery) {
      return ServiceInstanceListSuppliers.from(
          "my-carts",
          discovery.getInstances("my-carts").stream()
              .map(each ->
                  new DefaultServiceInstance(
                      each.getInstanceId(), "my-carts", each.getHost(), each.getPort(), true))
              .toArray(ServiceInstance[]::new));
    }
  }

  static class RandomBalancer {
    @Bean
    RandomLoadBalancer random(ObjectProvider<ServiceInstanceListSupplier> lists) {
      return new RandomLoadBalancer(lists, "my-carts");
    }
  }
}
