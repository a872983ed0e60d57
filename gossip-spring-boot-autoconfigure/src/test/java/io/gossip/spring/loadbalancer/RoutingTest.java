package io.gossip.spring.loadbalancer;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.membership.Member;
import io.gossip.membership.Membership;
import io.gossip.membership.Problem;
import io.gossip.spring.lane.Lane;
import io.gossip.spring.loadbalancer.calls.Call;
import io.gossip.spring.service.GossipServices;
import io.gossip.spring.service.Members;
import io.gossip.spring.service.Shares;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.discovery.DiscoveryClient;
import org.springframework.cloud.client.loadbalancer.DefaultRequest;
import org.springframework.cloud.client.loadbalancer.RequestData;
import org.springframework.cloud.client.loadbalancer.RequestDataContext;
import org.springframework.cloud.loadbalancer.core.ReactorServiceInstanceLoadBalancer;
import org.springframework.context.ApplicationContext;
import org.springframework.http.HttpHeaders;
import org.springframework.mock.http.server.reactive.MockServerHttpRequest;

/** Shares, lanes and weights in the choice of an instance, for a view that the test makes up. */
class RoutingTest {

  private static final Member SELF = Members.member("self", Map.of());

  private final Member a = instance("a", 81, "1", "near");
  private final Member b = instance("b", 82, "1", "near");
  private final Member canary = instance("canary", 83, "2", "far");
  private volatile Membership view = Members.view(SELF, a, b, canary);
  private volatile Shares shares = Shares.NONE;

  @ParameterizedTest
  @ValueSource(strings = {"default", "weighted", "zone-preference", "request-based-sticky-session"})
  void aVersionGetsItsShareWhateverItsInstancesAndTheirZone(String configuration) {
    run(
        configuration,
        context -> {
          shares = new Shares(Map.of("2", 10));
          Map<String, Long> calls = calls(context, 1000, new HttpHeaders());

          assertThat(calls.get("canary")).isBetween(95L, 105L);
          assertThat(calls.get("a")).isBetween(430L, 470L);
        });
  }

  @Test
  void aSessionStaysWithAWithdrawnVersion() {
    run(
        "request-based-sticky-session",
        context -> {
          shares = new Shares(Map.of("2", 0));

          assertThat(calls(context, 10, header("Cookie", "sc-lb-instance-id=canary")))
              .containsOnlyKeys("canary");
          assertThat(calls(context, 10, new HttpHeaders())).containsOnlyKeys("a", "b");
        });
  }

  @Test
  void theOthersGetTheCallsOfAVersionWithoutAWorkingInstanceAndThatIsAProblem() {
    run(
        "default",
        context -> {
          shares = new Shares(Map.of("2", 100));
          assertThat(calls(context, 10, new HttpHeaders())).containsOnlyKeys("canary");
          assertThat(context.getBean(InstanceChoices.class).problems()).isEmpty();

          end(context, canary, Call.End.REFUSED);

          assertThat(calls(context, 10, new HttpHeaders())).containsOnlyKeys("a", "b");
          assertThat(context.getBean(InstanceChoices.class).problems())
              .singleElement()
              .matches(problem -> problem.kind() == Problem.Kind.SHARE_UNMET)
              .extracting(Problem::description)
              .asString()
              .startsWith("Version 2 of stock");
        });
  }

  @Test
  void aSuspectedCanaryGetsNoCalls() {
    view = Members.view(SELF, a, Members.suspected(canary));
    shares = new Shares(Map.of("2", 50));

    run(
        "default",
        context -> assertThat(calls(context, 10, new HttpHeaders())).containsOnlyKeys("a"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"default", "weighted"})
  void weightsCountOnceAlsoWithoutAConfiguration(String configuration) {
    view = Members.view(SELF, Members.with(a, "service.weight", "9"), b);

    run(
        configuration,
        context ->
            assertThat(calls(context, 100, new HttpHeaders()))
                .isEqualTo(Map.of("a", 90L, "b", 10L)));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "default",
        "weighted",
        "zone-preference",
        "subset",
        "hint",
        "request-based-sticky-session"
      })
  void anInstanceInALaneGetsExactlyTheRequestsOfThatLane(String configuration) {
    view = Members.view(SELF, a, inLane("ada", "of-ada", 84), inLane("bob", "of-bob", 85));
    shares = new Shares(Map.of("1", 100));

    run(
        configuration,
        context -> {
          assertThat(calls(context, 10, header(Lane.HEADER, "Ada"))).containsOnlyKeys("of-ada");
          assertThat(calls(context, 10, header(Lane.HEADER, "eve"))).containsOnlyKeys("a");
          assertThat(calls(context, 10, new HttpHeaders())).containsOnlyKeys("a");
          assertThat(context.getBean(DiscoveryClient.class).getInstances("stock")).hasSize(1);
        });
  }

  @Test
  void theUsualInstancesServeALaneWhoseInstanceAcceptsNoConnections() {
    Member ofAda = inLane("ada", "of-ada", 84);
    view = Members.view(SELF, a, ofAda);

    run(
        "default",
        context -> {
          calls(context, 1, new HttpHeaders());
          end(context, ofAda, Call.End.REFUSED);

          assertThat(calls(context, 4, header(Lane.HEADER, "ada"))).containsOnlyKeys("a");
        });
  }

  @Test
  void aServiceThatExistsOnlyInALaneHasNoInstanceForOthers() {
    view = Members.view(SELF, inLane("ada", "of-ada", 84));

    run(
        "default",
        context -> {
          assertThat(calls(context, 2, header(Lane.HEADER, "ada"))).containsOnlyKeys("of-ada");
          assertThat(calls(context, 2, new HttpHeaders())).containsOnlyKeys("none");
          assertThat(context.getBean(GossipServices.class).peek().all()).isEmpty();
        });
  }

  private void run(String configuration, Consumer<ApplicationContext> test) {
    Caller.with()
        .withBean(GossipServices.class, () -> new GossipServices(() -> view, true))
        .withBean(Shares.Source.class, () -> service -> shares)
        .withPropertyValues(
            "spring.cloud.loadbalancer.configurations=" + configuration,
            "gossip.instance.zone=near")
        .run(test::accept);
  }

  private static void end(ApplicationContext context, Member member, Call.End end) {
    InstanceChoice choice = context.getBean(InstanceChoices.class).of("stock");
    choice
        .calls()
        .end(
            choice.calls().begin(choice.identities().callee(Stock.instance(member)), new Object()),
            end,
            "");
  }

  private static Map<String, Long> calls(
      ApplicationContext context, int count, HttpHeaders headers) {
    RequestData data = new RequestData(MockServerHttpRequest.get("/").headers(headers).build());
    ReactorServiceInstanceLoadBalancer balancer =
        Caller.bean(context, ReactorServiceInstanceLoadBalancer.class);
    return Stream.generate(
            () -> balancer.choose(new DefaultRequest<>(new RequestDataContext(data))).block())
        .limit(count)
        .map(chosen ->
            Optional.ofNullable(chosen.getServer())
                .map(ServiceInstance::getInstanceId)
                .orElse("none"))
        .collect(Collectors.groupingBy(id -> id, Collectors.counting()));
  }

  private static HttpHeaders header(String name, String value) {
    HttpHeaders headers = new HttpHeaders();
    headers.add(name, value);
    return headers;
  }

  private static Member instance(String id, int port, String version, String zone) {
    return Members.inZone(
        Members.with(Members.serving(id, "stock", port), "service.version", version), zone);
  }

  private static Member inLane(String lane, String id, int port) {
    return Members.member(
        id,
        Map.of(
            "service.lane",
            lane,
            "service.lane-of",
            "stock",
            "service.status",
            "UP",
            "service.port",
            Integer.toString(port)));
  }
}
