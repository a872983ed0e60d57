package io.gossip.spring.loadbalancer;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.membership.Member;
import io.gossip.membership.Membership;
import io.gossip.spring.loadbalancer.calls.Call;
import io.gossip.spring.service.Avoidance;
import io.gossip.spring.service.GossipInstance;
import io.gossip.spring.service.Members;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;
import org.springframework.cloud.client.DefaultServiceInstance;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.loadbalancer.core.ServiceInstanceListSupplier;
import reactor.core.publisher.Flux;

class GossipServiceInstanceListSupplierTest {

  private static final Member SELF = Members.member("self", Map.of());
  private static final Member A = Members.serving("a", "stock", 81);
  private static final Member B = Members.serving("b", "stock", 82);
  private static final ServiceInstance FOREIGN =
      new DefaultServiceInstance("foreign", "stock", "10.0.0.9", 90, false);

  private final AtomicReference<Membership> view = new AtomicReference<>(Members.view(SELF, A, B));
  private final Stock stock = new Stock(view::get, null, true);

  @Test
  void eachCallSeesTheCurrentView() {
    ServiceInstanceListSupplier supplier = supplier();
    Flux<List<ServiceInstance>> list = supplier.get();
    assertThat(ids(list)).containsExactly("a", "b");
    view.set(Members.view(SELF, B));
    assertThat(ids(list)).containsExactly("b");
    assertThat(supplier.getServiceId()).isEqualTo("stock");
  }

  @Test
  void suspectsAreTheLastResortUnlessTheyAreIncluded() {
    view.set(Members.view(SELF, Members.suspected(A), B));
    assertThat(stock.preferred()).containsExactly("b");
    assertThat(new Stock(view::get, null, false).preferred()).containsExactly("a", "b");
    view.set(Members.view(SELF, Members.suspected(A)));
    assertThat(stock.preferred()).containsExactly("a");
  }

  @Test
  void aBalancerThatMaySelectByItselfStillFindsASuspectButNoClosedPort() {
    Member suspect = Members.suspected(A);
    view.set(Members.view(SELF, suspect, B));
    assertThat(stock.listed()).containsExactly("a", "b");
    assertThat(stock.choices.whyAvoided(Objects.requireNonNull(GossipInstance.of(suspect))))
        .isNull();

    stock.called(A, Call.End.REFUSED);
    assertThat(stock.listed()).containsExactly("b");
  }

  @Test
  void anInstanceThatRefusesIsLeftOutAsLongAsAnotherRemains() {
    stock.called(A, Call.End.REFUSED);
    assertThat(stock.preferred()).containsExactly("b");
    assertThat(stock.instances.all("stock")).as("for discovery clients").hasSize(2);
    stock.called(B, Call.End.REFUSED);
    assertThat(stock.preferred()).containsExactly("a", "b");
    stock.called(B, Call.End.ANSWERED);
    assertThat(stock.preferred()).containsExactly("b");
  }

  @Test
  void aSuspectIsPreferredToAnInstanceThatRefuses() {
    view.set(Members.view(SELF, A, Members.suspected(B)));
    stock.called(A, Call.End.REFUSED);
    assertThat(stock.preferred()).containsExactly("b");
    stock.called(B, Call.End.REFUSED);
    assertThat(stock.preferred()).containsExactly("a");
  }

  @Test
  void aBalancerMayChangeItsListWithoutChangingThatOfTheNextCall() {
    List<ServiceInstance> list =
        Objects.requireNonNull(stock.list(new EmptySupplier("stock")).get().blockFirst());
    list.add(FOREIGN);
    list.sort(Comparator.comparingInt(ServiceInstance::getPort).reversed());
    list.removeIf(each -> each.getPort() == 82);

    assertThat(list).extracting(ServiceInstance::getInstanceId).containsExactly("foreign", "a");
    assertThat(stock.preferred()).containsExactly("a", "b");
  }

  @Test
  void aBalancerThatMaySelectByItselfStillFindsAnInstanceInQuarantine() {
    GossipInstance a = Objects.requireNonNull(GossipInstance.of(A));
    stock.listed();
    for (int i = 0; i < 10; i++) {
      stock.called(A, Call.End.FAILED);
      stock.called(B, Call.End.ANSWERED);
      stock.now.addAndGet(10_000_000);
    }
    assertThat(stock.table.avoided()).isOne();
    assertThat(stock.listed()).containsExactly("a", "b");
    assertThat(stock.choices.whyAvoided(a)).isNull();

    stock.choices.of("stock").avoidInLists();
    assertThat(stock.listed()).containsExactly("b");
    assertThat(stock.choices.whyAvoided(a)).isEqualTo(Avoidance.QUARANTINED);
  }

  @Test
  void aRestartedMemberIsCalledAtOnce() {
    stock.called(A, Call.End.REFUSED);
    assertThat(stock.preferred()).containsExactly("b");
    view.set(Members.view(SELF, Members.restarted(A), B));
    assertThat(stock.preferred()).containsExactly("a", "b");
  }

  @Test
  void aServiceThatTheClusterDoesNotHaveIsLookedUpElsewhere() {
    view.set(Members.view(SELF));
    assertThat(ids(supplier().get())).containsExactly("foreign");
  }

  @Test
  void aCachedInstanceThatHasLeftTheClusterIsNotReturned() {
    ServiceInstance cached = stock.instances.all("stock").get(0);
    view.set(Members.view(SELF));
    ServiceInstanceListSupplier supplier = stock.list(new Elsewhere(List.of(cached, FOREIGN)));
    assertThat(ids(supplier.get())).containsExactly("foreign");
  }

  @Test
  void withoutAnotherSourceThereIsNoInstance() {
    view.set(Members.view(SELF));
    ServiceInstanceListSupplier supplier = stock.list(new EmptySupplier("stock"));
    assertThat(ids(supplier.get())).isEmpty();
  }

  private ServiceInstanceListSupplier supplier() {
    return stock.list(new Elsewhere(List.of(FOREIGN)));
  }

  private static List<String> ids(Flux<List<ServiceInstance>> list) {
    List<ServiceInstance> first = list.blockFirst();
    assertThat(first).isNotNull();
    return first.stream().map(ServiceInstance::getInstanceId).toList();
  }

  private record Elsewhere(List<ServiceInstance> found) implements ServiceInstanceListSupplier {

    @Override
    public String getServiceId() {
      return "stock";
    }

    @Override
    public Flux<List<ServiceInstance>> get() {
      return Flux.just(found);
    }
  }
}
