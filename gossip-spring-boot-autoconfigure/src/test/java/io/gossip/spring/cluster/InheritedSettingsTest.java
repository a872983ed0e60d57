package io.gossip.spring.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.gossip.GossipNode;
import io.gossip.spring.autoconfigure.GossipAutoConfiguration;
import io.gossip.spring.autoconfigure.GossipServiceRegistryAutoConfiguration;
import io.gossip.spring.discovery.GossipServiceInstance;
import io.gossip.spring.lifecycle.LocalService;
import io.gossip.spring.service.GossipInstance;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Properties;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.availability.AvailabilityChangeEvent;
import org.springframework.boot.availability.ReadinessState;
import org.springframework.boot.info.BuildProperties;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.cloud.client.DefaultServiceInstance;
import org.springframework.cloud.client.discovery.event.InstancePreRegisteredEvent;
import org.springframework.cloud.client.discovery.event.InstanceRegisteredEvent;
import org.springframework.cloud.client.serviceregistry.Registration;
import org.springframework.cloud.client.serviceregistry.ServiceRegistry;
import org.springframework.context.ApplicationContext;

/** What the service in the cluster takes over from the client of another registry. */
@ExtendWith(OutputCaptureExtension.class)
class InheritedSettingsTest {

  private static final String EUREKA = "eurekaServiceRegistry";
  private static final String CONSUL = "consulServiceRegistry";
  private static final String WARNING = "lost when that client is switched off";

  private final Client client = new Client();

  @Test
  void addressAndMetadataAreThoseOfTheOtherRegistry(CapturedOutput output) {
    client.entry = new Entry("books.internal", 8443, true, Map.of("track", "canary", "zone", "n"));
    run(
        EUREKA,
        context -> {
          assertThat(seen(context).getUri()).hasToString("https://books.internal:8443");
          assertThat(seen(context).getMetadata())
              .containsEntry("track", "canary")
              .containsEntry("zone", "n");
          assertThat(context.getBean(GossipNode.class).members().self().zone()).isEqualTo("n");
          client.start(context);
        },
        "eureka.instance.metadata-map.zone=n");

    assertThat(output.getAll().lines().filter(line -> line.contains(WARNING)))
        .singleElement()
        .asString()
        .endsWith(
            "set gossip.instance.zone=n, gossip.instance.host=books.internal,"
                + " gossip.instance.port=8443, gossip.instance.scheme=https,"
                + " gossip.instance.metadata.track");
  }

  @Test
  void callersSeeNoWeightVersionOrZoneThatTheOtherRegistryLacks() {
    run(
        EUREKA,
        context -> {
          assertThat(seen(context).getMetadata()).doesNotContainKeys("weight", "version", "zone");
          assertThat(seen(context).instance().service().version()).isEqualTo("1.0.7");
        },
        "spring.cloud.loadbalancer.zone=north");
  }

  @Test
  void callersSeeWeightAndVersionOfTheOtherRegistry() {
    client.entry = new Entry("127.0.0.1", 8080, false, Map.of("weight", "5", "version", "1.0.7"));
    run(
        EUREKA,
        context ->
            assertThat(seen(context).getMetadata())
                .contains(Map.entry("weight", "5"), Map.entry("version", "1.0.7")));
  }

  @Test
  void callersSeeWeightVersionAndZoneThatAreSetForTheCluster(CapturedOutput output) {
    client.entry = new Entry("127.0.0.1", 8080, false, Map.of("weight", "5", "version", "v1"));
    run(
        EUREKA,
        context ->
            assertThat(seen(context).getMetadata())
                .contains(
                    Map.entry("weight", "1"),
                    Map.entry("version", "v2"),
                    Map.entry("zone", "south")),
        "gossip.instance.weight=1",
        "gossip.instance.version=v2",
        "gossip.instance.zone=south");

    assertThat(output).doesNotContain(WARNING);
  }

  @ParameterizedTest
  @CsvSource({
    "gossip.instance.region=eu, 1.0.7",
    "gossip.instance.metadata.version=v2, v2",
    "gossip.instance.version=v3, v3",
    "gossip.instance.version=,"
  })
  void withoutAnotherRegistryTheVersionIsThatOfTheBuildUnlessOneIsSet(
      String property, @Nullable String version) {
    client.starts = false;
    run(
        EUREKA,
        context -> assertThat(seen(context).getMetadata().get("version")).isEqualTo(version),
        "eureka.client.enabled=false",
        property);
  }

  @Test
  void metadataThatTheApplicationChangesLaterAreTakenToo() {
    client.entry = new Entry("127.0.0.1", 8080, false, Map.of("track", "old", "warm", "no"));
    run(
        CONSUL,
        context -> {
          client.entry.getMetadata().remove("warm");
          client.entry.getMetadata().put("track", "new");

          await()
              .untilAsserted(
                  () -> assertThat(seen(context).getMetadata()).containsEntry("track", "new"));
          assertThat(seen(context).getMetadata()).doesNotContainKey("warm");
        });
  }

  @ParameterizedTest
  @CsvSource({"Books-Svc, true", "books, false"})
  void callersLookForAMemberInConsulOnlyUnderTheNameThatItHasThere(String name, boolean isThere) {
    client.entry.setServiceId("books-svc");
    run(
        CONSUL,
        context ->
            assertThat(seen(context).getMetadata())
                .satisfies(all -> assertThat(all.containsKey("registered-in")).isEqualTo(isThere)),
        "spring.cloud.consul.discovery.service-name=books-svc",
        "gossip.instance.service-id=" + name);
  }

  @Test
  void propertiesOfTheStarterHavePriorityAndEndTheWarning(CapturedOutput output) {
    client.entry =
        new Entry("books.internal", 8443, true, Map.of("track", "a", "zone", "n", "weight", "9"));
    run(
        EUREKA,
        context -> {
          assertThat(seen(context).getUri()).hasToString("http://own.internal:81");
          assertThat(seen(context).getServiceId()).isEqualTo("own");
          assertThat(seen(context).getMetadata())
              .containsEntry("track", "b")
              .containsEntry("zone", "s")
              .containsEntry("weight", "1")
              .containsEntry("registered-at", "books.internal:8443");
        },
        "eureka.client.register-with-eureka=false",
        "eureka.instance.virtual-host-name=other",
        "eureka.instance.metadata-map.zone=n",
        "gossip.instance.register=true",
        "gossip.instance.service-id=own",
        "gossip.instance.host=own.internal",
        "gossip.instance.port=81",
        "gossip.instance.secure=false",
        "gossip.instance.zone=s",
        "gossip.instance.weight=1",
        "gossip.instance.metadata.track=b");

    assertThat(output).doesNotContain(WARNING);
  }

  @ParameterizedTest
  @CsvSource({
    "machine, false, unrelated=1, 127.0.0.1",
    "machine, true, unrelated=1, machine",
    "machine, false, eureka.instance.hostname=machine, machine",
    "not_a_host, false, eureka.instance.hostname=not_a_host, 127.0.0.1",
    "'', false, unrelated=1, 127.0.0.1"
  })
  void theHostIsInheritedIfItWasChosenOrACertificateNamesIt(
      String host, boolean secure, String property, String called) {
    client.entry = new Entry(host, 8080, secure, Map.of());
    run(
        EUREKA,
        context -> assertThat(seen(context).getHost()).isEqualTo(called),
        "spring.cloud.client.hostname=machine",
        property);
  }

  @ParameterizedTest
  @CsvSource({"unrelated=1, machine", "gossip.instance.host=127.0.0.1,"})
  void aDetectedHostIsAnnouncedForCallersOfTheRegistryUnlessAHostIsSet(
      String property, @Nullable String announced) {
    client.entry = new Entry("machine", 8080, false, Map.of());
    run(
        EUREKA,
        context ->
            assertThat(Objects.requireNonNull(seen(context).getMetadata()).get("registered-host"))
                .isEqualTo(announced),
        "spring.cloud.client.hostname=machine",
        property);
  }

  @ParameterizedTest
  @CsvSource({
    "eurekaServiceRegistry, eureka.client.register-with-eureka",
    "consulServiceRegistry, spring.cloud.consul.discovery.register",
    "consulServiceRegistry, spring.cloud.consul.service-registry.auto-registration.enabled",
    "consulServiceRegistry, spring.cloud.consul.discovery.lifecycle.enabled",
    "zookeeperServiceRegistry, spring.cloud.zookeeper.discovery.register",
    "nacosServiceRegistry, spring.cloud.nacos.discovery.register-enabled"
  })
  void whatIsNotToBeRegisteredIsInNeitherRegistryWhateverItsReadinessDoes(
      String bean, String property, CapturedOutput output) {
    run(
        bean,
        context -> {
          refuseAndAccept(context);
          assertThat(client.calls).isEmpty();
          assertThat(context.getBean(GossipNode.class).state()).isEmpty();
        },
        property + "=false");

    assertThat(output).contains("set gossip.instance.register=false");
  }

  @ParameterizedTest
  @CsvSource({
    "eureka.client.enabled=false, gossip.seeds=127.0.0.1:1, unrelated=1, true",
    "spring.cloud.zookeeper.discovery.enabled=false, gossip.seeds=127.0.0.1:1, unrelated=1, true",
    "eureka.client.enabled=false, gossip.seeds=127.0.0.1:1, gossip.instance.register=true, false",
    "eureka.client.enabled=false, gossip.seeds=, unrelated=1, false"
  })
  void aCopyThatOnlySwitchesOffTheOtherClientIsToldThatItGetsCalls(
      String off, String seeds, String choice, boolean isWarned, CapturedOutput output) {
    run("someRegistry", context -> {}, off, seeds, choice);

    assertThat(output.getAll().contains(off + " keeps this application out")).isEqualTo(isWarned);
  }

  @Test
  void propertiesOfAClientThatIsSwitchedOffDoNotCount() {
    run(
        "someRegistry",
        context -> assertThat(seen(context).getServiceId()).isEqualTo("books"),
        "eureka.client.register-with-eureka=false",
        "eureka.instance.virtual-host-name=other");
  }

  @ParameterizedTest
  @CsvSource({
    "eurekaServiceRegistry, eureka.instance.virtual-host-name=books-canary, books-canary",
    "eurekaServiceRegistry, 'eureka.instance.virtual-host-name=shelf,BOOKS', books",
    "eurekaServiceRegistry, eureka.instance.appname=shelf, books",
    "consulServiceRegistry, spring.cloud.consul.discovery.service-name=shelf, shelf",
    "consulServiceRegistry, spring.application.name=price_list, price-list"
  })
  void theServiceHasTheNameThatCallersOfTheOtherRegistryUse(
      String bean, String property, String name) {
    client.starts = false; // the name is known before the client registers
    run(bean, context -> assertThat(seen(context).getServiceId()).isEqualTo(name), property);
  }

  @ParameterizedTest
  @CsvSource({"unrelated=1, books-dev, true", "gossip.instance.service-id=books, books, false"})
  void aNameThatCodeHasGivenTheRegistrationIsInherited(
      String property, String name, boolean isInherited, CapturedOutput output) {
    client.entry.setServiceId("books-dev");
    run(
        CONSUL,
        context -> {
          assertThat(seen(context).getServiceId()).isEqualTo(name);
          assertThat(seen(context).getMetadata())
              .satisfies(
                  all -> assertThat(all.containsKey("registered-in")).isEqualTo(isInherited));
        },
        property);

    assertThat(output.getAll().contains("set gossip.instance.service-id=books-dev"))
        .isEqualTo(isInherited);
  }

  @Test
  void aClientThatRegistersLateTakesTheServiceFromTheApplicationsName() {
    client.starts = false;
    run(
        CONSUL,
        context -> {
          client.entry.setServiceId("books-dev");
          client.start(context);
          assertThat(seen(context).getServiceId()).isEqualTo("books-dev");

          client.entry.setServiceId("books_dev");
          client.start(context);
          assertThat(context.getBean(GossipNode.class).state()).isEmpty();
        });
  }

  @Test
  void aNameThatCannotBeInheritedDoesNotLeadCallsForTheApplicationsNameHere() {
    run(
        EUREKA,
        context -> assertThat(context.getBean(LocalService.class).isOffered()).isFalse(),
        "eureka.instance.virtual-host-name=books_canary");
  }

  @Test
  void metadataForWhichAMemberHasNoRoomAreLeftOut(CapturedOutput output) {
    client.entry = new Entry("b", 8080, false, Map.of("schema", "x".repeat(2000), "track", "a"));
    run(
        EUREKA,
        context ->
            assertThat(seen(context).getMetadata())
                .containsKey("track")
                .doesNotContainKey("schema"));

    assertThat(output).contains("no room for the metadata [schema]");
  }

  @Test
  void aClientThatRegistersAgainBringsItsNewMetadata() {
    client.entry = new Entry("b", 8080, false, Map.of("track", "a"));
    run(
        EUREKA,
        context -> {
          client.entry = new Entry("b", 8080, false, Map.of("colour", "green"));
          client.start(context);
          assertThat(seen(context).getMetadata()).containsKey("colour");
          assertThat(seen(context).getMetadata()).doesNotContainKey("track");
        });
  }

  @Test
  void aClientThatRegistersAgainWhileCallsAreRefusedIsWithdrawnAgain() {
    run(
        CONSUL,
        context -> {
          AvailabilityChangeEvent.publish(context, ReadinessState.REFUSING_TRAFFIC);
          client.start(context);
          AvailabilityChangeEvent.publish(context, ReadinessState.ACCEPTING_TRAFFIC);
          assertThat(client.calls).containsExactly("deregister", "deregister", "register");
        });
  }

  @Test
  void anEntryThatWasOutOfServiceIsRestoredAsSuch() {
    client.status = "OUT_OF_SERVICE";
    run(
        CONSUL,
        context -> {
          refuseAndAccept(context);
          assertThat(client.calls).containsExactly("deregister", "register", "OUT_OF_SERVICE");
        });
  }

  @Test
  void aClientThatNeverStartedIsLeftAlone() {
    client.starts = false;
    run(
        CONSUL,
        context -> {
          refuseAndAccept(context);
          assertThat(client.calls).isEmpty();
        });
  }

  @Test
  void aCallerThatAsksConsulForPassingInstancesIsToldWhatReplacesThat(CapturedOutput output) {
    run(CONSUL, context -> {}, "spring.cloud.consul.discovery.query-passing=true");

    assertThat(output).contains("set gossip.status.health-group in the services that this");
  }

  @Test
  void aFilterOfTheOtherClientThatMembersPassIsNamed(CapturedOutput output) {
    run(CONSUL, context -> {}, "spring.cloud.consul.discovery.default-query-tag=blue");

    assertThat(output).contains("discovery.default-query-tag does not select among members");
  }

  private void run(String bean, Consumer<ApplicationContext> test, String... properties) {
    new ApplicationContextRunner()
        .withConfiguration(
            AutoConfigurations.of(
                GossipAutoConfiguration.class, GossipServiceRegistryAutoConfiguration.class))
        .withBean(bean, Client.class, () -> client)
        .withBean(Entry.class, () -> client.entry)
        .withBean(BuildProperties.class, InheritedSettingsTest::build)
        .withPropertyValues(
            "spring.application.name=books",
            "gossip.bind.host=127.0.0.1",
            "gossip.bind.port=0",
            "gossip.join.startup-timeout=0s",
            "gossip.shutdown.drain-delay=0s")
        .withPropertyValues(properties)
        .run(started -> {
          ApplicationContext context = started.getSourceApplicationContext();
          context.getBean(LocalService.class).container(8080, "");
          if (client.starts) {
            client.start(context);
          }
          AvailabilityChangeEvent.publish(context, ReadinessState.ACCEPTING_TRAFFIC);
          test.accept(context);
        });
  }

  private static BuildProperties build() {
    Properties entries = new Properties();
    entries.put("version", "1.0.7");
    return new BuildProperties(entries);
  }

  private static void refuseAndAccept(ApplicationContext context) {
    AvailabilityChangeEvent.publish(context, ReadinessState.REFUSING_TRAFFIC);
    AvailabilityChangeEvent.publish(context, ReadinessState.ACCEPTING_TRAFFIC);
  }

  /** Returns the application's instance as callers see it. */
  private static GossipServiceInstance seen(ApplicationContext context) {
    GossipNode node = context.getBean(GossipNode.class);
    await()
        .pollDelay(Duration.ZERO)
        .pollInterval(Duration.ofMillis(5))
        .until(() -> node.members().self().state().equals(node.state()));
    return new GossipServiceInstance(
        Objects.requireNonNull(GossipInstance.of(node.members().self())));
  }

  private static final class Entry extends DefaultServiceInstance implements Registration {
    Entry(String host, int port, boolean secure, Map<String, String> metadata) {
      super("books-1", "books", host, port, secure, new HashMap<>(metadata));
    }
  }

  /** Records the calls that do not come from the client itself. */
  private static final class Client implements ServiceRegistry<Entry> {
    final List<String> calls = new ArrayList<>();
    Entry entry = new Entry("127.0.0.1", 8080, false, Map.of());
    String status = "UP";
    boolean starts = true;

    void start(ApplicationContext context) {
      context.publishEvent(new InstancePreRegisteredEvent(this, entry));
      context.publishEvent(new InstanceRegisteredEvent<>(this, entry));
    }

    @Override
    public void register(@Nullable Entry registration) {
      calls.add("register");
    }

    @Override
    public void deregister(@Nullable Entry registration) {
      calls.add("deregister");
    }

    @Override
    public void close() {}

    @Override
    public void setStatus(Entry registration, String newStatus) {
      calls.add(newStatus);
    }

    @Override
    @SuppressWarnings({"unchecked", "TypeParameterUnusedInFormals"}) // so Spring Cloud declares it
    public <T> T getStatus(Entry registration) {
      return (T) status;
    }
  }
}
