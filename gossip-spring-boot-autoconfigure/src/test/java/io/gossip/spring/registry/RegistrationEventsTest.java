package io.gossip.spring.registry;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.mockito.Mockito.mock;

import io.gossip.spring.autoconfigure.GossipAutoConfiguration;
import io.gossip.spring.autoconfigure.GossipServiceRegistryAutoConfiguration;
import io.gossip.spring.lifecycle.LocalService;
import io.gossip.spring.lifecycle.ServiceAnnouncer;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.cloud.client.discovery.event.InstancePreRegisteredEvent;
import org.springframework.cloud.client.discovery.event.InstanceRegisteredEvent;
import org.springframework.cloud.client.serviceregistry.ServiceRegistry;
import org.springframework.context.ApplicationEvent;
import org.springframework.context.event.EventListener;

/** What the listeners of an application hear when its service is announced. */
class RegistrationEventsTest {

  private final List<Class<?>> heard = new ArrayList<>();

  private final ApplicationContextRunner application =
      new ApplicationContextRunner()
          .withConfiguration(
              AutoConfigurations.of(
                  GossipAutoConfiguration.class, GossipServiceRegistryAutoConfiguration.class))
          .withPropertyValues(
              "gossip.bind.host=127.0.0.1", "gossip.bind.port=0", "gossip.join.startup-timeout=0s");

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void besideAnotherRegistryTheyHearOnlyItsClient(boolean registersByItself) {
    withListener(event -> heard.add(event.getClass()))
        .withBean(ServiceRegistry.class, () -> mock(ServiceRegistry.class))
        .withPropertyValues(
            "spring.cloud.service-registry.auto-registration.enabled=" + registersByItself)
        .run(context -> {
          context.getBean(ServiceAnnouncer.class).announce();

          assertThat(heard).isEmpty();
          assertThat(context.getBean(LocalService.class).isAnnounced())
              .isEqualTo(registersByItself);
        });
  }

  @Test
  @ExtendWith(OutputCaptureExtension.class)
  void oneThatCastsToTheClassOfAClientThatIsSwitchedOffDoesNotStopTheStart(CapturedOutput output) {
    withListener(event -> heard.add(((String) event.getSource()).getClass()))
        .run(context -> {
          context.getBean(ServiceAnnouncer.class).announce();

          assertThat(context.getBean(LocalService.class).isAnnounced()).isTrue();
        });

    assertThat(output)
        .contains("A listener of InstancePreRegisteredEvent", "A listener of InstanceRegistered");
  }

  @Test
  void oneThatRefusesTheRegistrationStillDoes() {
    withListener(
            event -> {
              throw new IllegalStateException("no licence");
            })
        .run(context -> {
          assertThatIllegalStateException()
              .isThrownBy(context.getBean(ServiceAnnouncer.class)::announce);
          assertThat(context.getBean(LocalService.class).isAnnounced()).isFalse();
        });
  }

  private ApplicationContextRunner withListener(Consumer<ApplicationEvent> action) {
    return application.withBean(Listener.class, () -> new Listener(action));
  }

  record Listener(Consumer<ApplicationEvent> action) {

    @EventListener({InstancePreRegisteredEvent.class, InstanceRegisteredEvent.class})
    void hear(ApplicationEvent event) {
      action.accept(event);
    }
  }
}
