package io.gossip.spring.lifecycle;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.GossipNode;
import io.gossip.spring.GossipInstanceProperties;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.mock.env.MockEnvironment;

class ServiceAnnouncementTest {

  private final List<String> calls = new ArrayList<>();
  private final ServiceAnnouncement announcement =
      new ServiceAnnouncement(service(), Announcer::new);

  @Test
  void eachPauseEndsTheAnnouncementAndEachRestartBeginsIt() {
    announcement.nodeStarted();
    announcement.webServer(8080, new GenericApplicationContext());
    announcement.serving(false);
    announcement.readiness(true);
    for (int pause = 0; pause < 2; pause++) {
      announcement.leave();
      announcement.nodeStarted(); // the web server was not stopped
      announcement.serving(false);
    }
    announcement.leave();
    assertThat(calls).containsExactly("begin", "end", "begin", "end", "begin", "end");
  }

  @Test
  void eachStopEndsTheAnnouncementAndEachStartBeginsIt() {
    for (int start = 0; start < 2; start++) {
      announcement.nodeStarted();
      announcement.webServer(8080, new GenericApplicationContext());
      announcement.serving(false);
      announcement.readiness(true);
      announcement.leave();
    }
    assertThat(calls).containsExactly("begin", "end", "begin", "end");
  }

  @Test
  void withoutAWebServerTheAnnouncementBeginsWhenTheApplicationIsReady() {
    announcement.nodeStarted();
    announcement.serving(false);
    assertThat(calls).isEmpty();
    announcement.readiness(true);
    announcement.leave();
    announcement.leave();
    assertThat(calls).containsExactly("begin", "end");
  }

  private static LocalService service() {
    MockEnvironment environment =
        new MockEnvironment().withProperty("spring.application.name", "orders");
    GossipNode node = GossipNode.builder().id("orders-1").build();
    return new LocalService(
        node,
        environment,
        ServiceDefinition.of(
            Binder.get(environment).bindOrCreate("gossip.instance", GossipInstanceProperties.class),
            environment,
            "orders-1",
            null),
        new LocalServiceSettings(true, true, false, null));
  }

  private final class Announcer implements ServiceAnnouncer {

    @Override
    public void announce() {
      calls.add("begin");
    }

    @Override
    public void leave(Runnable leave) {
      calls.add("end");
      leave.run();
    }
  }
}
