package io.gossip.spring.otherregistry.instances;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.springframework.cloud.client.DefaultServiceInstance;
import org.springframework.cloud.client.ServiceInstance;

class RegistryFilterTest {

  private static final Map<String, String> IN_CONSUL = Map.of("registered-in", "consul");

  private final RegistryFilter filter = new RegistryFilter("consul", false);

  @Test
  void aMemberOfTheRegistryCountsOnlyIfItIsListedUnderOneOfItsAddresses() {
    ServiceInstance listed = instance("10.0.0.1", IN_CONSUL);
    ServiceInstance byName =
        instance("10.0.0.2", Map.of("registered-in", "consul", "registered-at", "two:80"));
    List<ServiceInstance> members = List.of(listed, byName, instance("10.0.0.3", IN_CONSUL));

    assertThat(filter.apply(members, recent(instance("10.0.0.1"), instance("two"))))
        .containsExactly(listed, byName);
  }

  @Test
  void aMemberThatIsListedUnderItsInstanceIdCountsAtAnyAddress() {
    ServiceInstance member = instance("10.0.0.1", IN_CONSUL);
    ServiceInstance atAgent = new DefaultServiceInstance("10.0.0.1", "stock", "agent", 80, false);

    assertThat(filter.apply(List.of(member), recent(atAgent))).containsExactly(member);
  }

  @Test
  void anOldAnswerSelectsOnlyForACallerThatWantsAPart() {
    List<ServiceInstance> members = List.of(instance("10.0.0.1", IN_CONSUL));

    assertThat(filter.apply(members, Listing.NONE)).isEqualTo(members);
    assertThat(new RegistryFilter("consul", true).apply(members, Listing.NONE)).isEmpty();
  }

  @Test
  void aRegistryThatListsNothingSelectsOnlyForACallerThatWantsAPart() {
    List<ServiceInstance> members = List.of(instance("10.0.0.1", IN_CONSUL));

    assertThat(filter.apply(members, recent())).isEqualTo(members);
    assertThat(new RegistryFilter("consul", true).apply(members, recent())).isEmpty();
  }

  @Test
  void membersThatAreNotInThatRegistryAlwaysCount() {
    List<ServiceInstance> members =
        List.of(instance("10.0.0.1"), instance("10.0.0.2", Map.of("registered-in", "nacos")));

    assertThat(filter.apply(members, recent(instance("10.0.0.3")))).isEqualTo(members);
  }

  @Test
  void theResultIsMadeAgainOnlyWhenAListChanges() {
    List<ServiceInstance> members = List.of(instance("10.0.0.1", IN_CONSUL));
    Listing listed = recent(instance("10.0.0.1"));

    List<ServiceInstance> first = filter.cached("stock", members, listed);

    assertThat(filter.cached("stock", members, listed)).isSameAs(first).hasSize(1);
    assertThat(filter.cached("stock", members, recent(instance("10.0.0.2")))).isEmpty();
  }

  private static Listing recent(ServiceInstance... instances) {
    return new Listing(List.of(instances), Listing.Selects.NO_MEMBER, true);
  }

  private static ServiceInstance instance(String host) {
    return instance(host, Map.of());
  }

  private static ServiceInstance instance(String host, Map<String, String> metadata) {
    return new DefaultServiceInstance(host, "stock", host, 80, false, metadata);
  }
}
