package io.gossip.spring.otherregistry.instances;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.gossip.membership.Member;
import io.gossip.membership.MemberStatus;
import io.gossip.membership.Membership;
import io.gossip.registry.Lease;
import io.gossip.revocation.RevocationList;
import io.gossip.spring.discovery.MemberAddresses;
import io.gossip.spring.discovery.ServiceInstances;
import io.gossip.spring.discovery.WebAddress;
import io.gossip.spring.service.Avoidance;
import io.gossip.spring.service.FixedLease;
import io.gossip.spring.service.GossipServices;
import io.gossip.spring.service.Members;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.cloud.client.DefaultServiceInstance;
import org.springframework.cloud.client.ServiceInstance;

/**
 * Checks that the cluster takes precedence over another registry for each address that a member has
 * or had.
 */
class OtherInstancesTest {

  private static final Member SELF = Members.member("self", Map.of());
  private static final Member A = Members.serving("a", "stock", 81); // at 10.0.0.1

  private final AtomicReference<Membership> view = new AtomicReference<>(Members.view(SELF, A));
  private RevocationList revoked = RevocationList.UNKNOWN;
  private final Registry eureka = new Registry();
  private final OtherRegistries registries = new OtherRegistries(() -> List.of(eureka));
  private final Set<WebAddress> listening = new HashSet<>();
  private final List<WebAddress> reopened = new ArrayList<>();
  private final ClosedAddresses closed =
      new ClosedAddresses(
          registries::isListed,
          reopened::add,
          all -> all.stream().filter(listening::contains).toList());
  private final OtherInstances others =
      new OtherInstances(
          new MemberAddresses(view::get, () -> revoked), registries, closed, RegistryFilter.NONE);

  @AfterEach
  void stop() {
    registries.destroy();
    closed.destroy();
  }

  @Test
  void registrationAtAMemberIsCalledOnceInTheClassOfTheOtherRegistryAndDecidesTheStatus() {
    eureka.addInstances("10.0.0.1:82", "10.0.0.1:83");
    view.set(Members.view(SELF));
    List<Lease> leases =
        List.of(FixedLease.of("stock", 82, "UP"), FixedLease.of("stock", 83, "DOWN"));
    GossipServices services =
        new GossipServices(
            view::get,
            () -> revoked,
            true,
            () -> CompletableFuture.completedFuture(null),
            () -> leases);
    MemberAddresses known =
        new MemberAddresses(view::get, () -> revoked, () -> services.outside().all());
    ServiceInstances all =
        new ServiceInstances(
            services, new OtherInstances(known, registries, closed, RegistryFilter.NONE));

    await()
        .untilAsserted(() ->
            assertThat(all.askOtherRegistries("stock").all())
                .containsExactly(eureka.instances.get(0)));
  }

  @Test
  void instancesThatOnlyTheOtherRegistryKnowsAreCalled() {
    eureka.addInstances("10.0.0.1:81", "10.0.0.1:82");
    assertThat(callable()).containsExactly("10.0.0.1:82");
  }

  @Test
  void instancesThatAreOutOfServiceInTheOtherRegistryAreNotCalled() {
    eureka.instances.add(
        new DefaultServiceInstance(
            "b", "stock", "10.0.0.1", 82, false, Map.of("instance_status", "OUT_OF_SERVICE")));
    assertThat(callable()).isEmpty();
  }

  @Test
  void theStatusOfAMemberOverridesTheOtherRegistry() {
    eureka.addInstances("10.0.0.1:81");
    view.set(Members.view(SELF, Members.with(A, "service.status", "OUT_OF_SERVICE")));
    assertThat(callable()).isEmpty();
  }

  @Test
  void anotherInstanceBehindTheSameProxyIsCalledWhileTheMemberIsNot() {
    Member member = Members.with(A, "meta.registered-id", "new");
    ServiceInstance other = new DefaultServiceInstance("old", "stock", "10.0.0.1", 81, false);
    eureka.instances.add(new DefaultServiceInstance("new", "stock", "10.0.0.1", 81, false));
    eureka.instances.add(other);

    view.set(Members.view(SELF, Members.with(member, "service.status", "STARTING")));
    assertThat(others.ask("stock")).singleElement().isSameAs(other);
    view.set(Members.view(SELF, member));
    assertThat(others.ask("stock")).isEmpty(); // the address gets one share
    view.set(departed(member));
    assertThat(others.ask("stock")).singleElement().isSameAs(other);
  }

  @Test
  void theEntryOfThePreviousProcessAtItsAddressLeadsNoCallsToAMemberThatStarts() {
    Member killed = Members.with(Members.serving("b", "stock", 81), "meta.registered-id", "old");
    Member starting =
        Members.with(Members.with(A, "meta.registered-id", "new"), "service.status", "STARTING");
    eureka.instances.add(new DefaultServiceInstance("old", "stock", "10.0.0.1", 81, false));
    Membership now = Members.view(SELF, starting);
    view.set(new Membership(now.version(), 0, SELF, now.members(), departed(killed).departed()));

    assertThat(callable()).isEmpty();
  }

  @Test
  void aMemberIsRecognizedByItsAddressInTheOtherRegistry() {
    eureka.addInstances("stock-1.internal:81", "stock-2.internal:81");
    view.set(Members.view(SELF, Members.with(A, "meta.registered-at", "Stock-1.internal:81")));
    assertThat(callable()).containsExactly("stock-2.internal:81");
  }

  @Test
  void aMemberIsRecognizedByItsInstanceId() {
    eureka.instances.add(new DefaultServiceInstance("a", "STOCK", "elsewhere", 1, false));
    assertThat(callable()).isEmpty();
  }

  @Test
  void aMemberIsCalledUnderAnotherNameThatTheOtherRegistryHasForIt() {
    eureka.addInstances("10.0.0.1:81");

    assertThat(names(others.ask("stock-svc"))).containsExactly("10.0.0.1:81");
    assertThat(others.ask("STOCK")).isEmpty();
  }

  @Test
  void aMemberThatRestartedIsCalledUnderItsOtherNameAtOnce() {
    eureka.addInstances("10.0.0.1:81");
    Membership now = Members.view(SELF, Members.serving("b", "stock", 81));
    view.set(new Membership(now.version(), 0, SELF, now.members(), departed(A).departed()));

    assertThat(names(others.ask("stock-svc"))).containsExactly("10.0.0.1:81");
  }

  @Test
  void anInstanceWithoutAPortIsAtThePortOfItsScheme() {
    eureka.instances.add(new DefaultServiceInstance("b", "stock", "b", -1, false));
    eureka.instances.add(new DefaultServiceInstance("c", "stock", "c", 0, true));
    assertThat(callable()).containsExactly("b:80", "c:443");
  }

  @Test
  void theAddressOfADepartedMemberIsNotCalledUntilItAcceptsConnectionsAgain() {
    eureka.addInstances("10.0.0.1:81", "10.0.0.1:82");
    view.set(departed(A));
    assertThat(callable()).containsExactly("10.0.0.1:82");
    closed.tryAll();
    assertThat(callable()).containsExactly("10.0.0.1:82");
    listening.add(new WebAddress("10.0.0.1", 81)); // an older version, without gossip
    closed.tryAll();
    assertThat(callable()).containsExactly("10.0.0.1:81", "10.0.0.1:82");
    assertThat(reopened).containsExactly(new WebAddress("10.0.0.1", 81));
  }

  @Test
  void theAddressOfADepartedMemberIsAlsoTriedIfOnlyTheDiscoveryClientAsks() {
    eureka.addInstances("10.0.0.1:81");
    view.set(departed(A));
    List<ServiceInstance> listed = others.askInstances(List.of(eureka), "stock", false).instances();
    assertThat(others.unknownToMembers("stock", listed)).isEmpty();

    listening.add(new WebAddress("10.0.0.1", 81));
    closed.tryAll();

    assertThat(others.unknownToMembers("stock", listed)).isEqualTo(listed);
  }

  @Test
  void aMemberThatReturnedAndLeftAgainIsNotCalled() {
    eureka.addInstances("10.0.0.1:81");
    listening.add(new WebAddress("10.0.0.1", 81));
    view.set(departed(A));
    assertThat(callable()).isEmpty();
    closed.tryAll();
    assertThat(callable()).hasSize(1);
    view.set(departed(Members.restarted(A)));
    assertThat(callable()).isEmpty();
  }

  @Test
  void anAddressThatNoRegistryListsAnyMoreIsForgotten() {
    eureka.addInstances("10.0.0.1:81");
    view.set(departed(A));
    others.ask("stock");
    assertThat(closed.current()).hasSize(1);
    eureka.instances.clear();
    others.ask("stock");
    closed.tryAll();
    assertThat(closed.current()).isEmpty();
  }

  @Test
  void theResultIsTheSameObjectUntilSomethingChanges() {
    eureka.addInstances("10.0.0.1:82");
    List<ServiceInstance> once = others.ask("stock");
    assertThat(others.ask("stock")).isSameAs(once);
    view.set(Members.view(SELF, A));
    assertThat(others.of("stock")).isSameAs(once);
    eureka.addInstances("10.0.0.1:83");
    assertThat(others.ask("stock")).isNotSameAs(once);
  }

  @Test
  void whileTheOtherRegistryFailsItsLastAnswerIsUsed() {
    eureka.addInstances("10.0.0.1:82");
    assertThat(callable()).hasSize(1);
    eureka.isDown = true;
    assertThat(callable()).hasSize(1);
  }

  @Test
  @ExtendWith(OutputCaptureExtension.class)
  void aRegistryThatFailsIsLoggedOnceThoughAnotherAnswers(CapturedOutput output) {
    Registry consul = new Registry();
    consul.isDown = true;
    OtherRegistries two = new OtherRegistries(() -> List.of(eureka, consul));
    for (int i = 0; i < 3; i++) {
      two.ask("stock", false);
    }
    two.destroy();
    assertThat(output.getAll().split("did not return the instances of stock", -1)).hasSize(2);
  }

  @Test
  @ExtendWith(OutputCaptureExtension.class)
  void anEntryWithoutAValidAddressFailsNoCallerThatHasInstances(CapturedOutput output) {
    eureka.addInstances("no host:81");
    for (int i = 0; i < 3; i++) {
      assertThat(others.ask("stock", true)).isEmpty();
    }
    assertThat(output.getAll()).containsOnlyOnce("Could not read the instances of stock");
  }

  @Test
  @Timeout(20) // a caller without instances waits for 30 s
  void aCallerThatHasInstancesDoesNotWaitForARegistryThatHangs() {
    eureka.gate = new CompletableFuture<>();
    assertThat(others.ask("stock", true)).isEmpty();
    eureka.gate.complete(true);
  }

  @Test
  void theCopyOfARevokedMemberIsNotCalledThoughItHasLeftAndStillListens() {
    eureka.addInstances("10.0.0.1:81");
    listening.add(new WebAddress("10.0.0.1", 81));
    view.set(departed(A));
    revoked = Members.revoked("a");

    assertThat(others.ask("stock")).isEmpty();
    assertThat(others.whyNotListed(eureka.instances.get(0))).isEqualTo(Avoidance.REVOKED);
  }

  @Test
  void anInstanceWithARevokedIdIsNotCalledUntilTheLift() {
    eureka.instances.add(new DefaultServiceInstance("b", "stock", "10.0.0.1", 82, false));
    revoked = Members.revoked("b");
    assertThat(others.ask("stock")).isEmpty();

    revoked = Members.revoked();
    assertThat(callable()).containsExactly("10.0.0.1:82");
  }

  private List<String> callable() {
    return names(others.ask("stock"));
  }

  private static List<String> names(List<ServiceInstance> instances) {
    return instances.stream().map(each -> WebAddress.of(each).toString()).toList();
  }

  private static Membership departed(Member member) {
    Membership rest = Members.view(SELF);
    return new Membership(
        rest.version(), 0, SELF, rest.members(), List.of(member.with(MemberStatus.LEFT)));
  }
}
