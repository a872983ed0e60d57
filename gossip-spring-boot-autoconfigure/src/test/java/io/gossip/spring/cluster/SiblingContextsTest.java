package io.gossip.spring.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.gossip.GossipNode;
import io.gossip.spring.Cluster;
import io.gossip.spring.lifecycle.LocalService;
import io.gossip.spring.service.ServiceStatus;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.ArrayDeque;
import java.util.Deque;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;

/** An application with two web servers, each in a child context. */
@Tag("slow")
@ExtendWith(OutputCaptureExtension.class)
class SiblingContextsTest {

  /** A loopback address on which no other program has the default port. */
  private static final String HOST = "127.0.81.1";

  private static final String WARNING = "Two contexts of this application";

  private final Cluster cluster = new Cluster();
  private final Deque<ConfigurableApplicationContext> children = new ArrayDeque<>();

  @AfterEach
  void stop() {
    children.forEach(ConfigurableApplicationContext::close);
    cluster.close();
  }

  @Test
  void belowAPlainParentTheSecondNodeTakesTheNextPort(CapturedOutput output) {
    assumeTrue(canListen(), "this system has only one loopback address");
    ConfigurableApplicationContext parent = plainParent();

    ConfigurableApplicationContext api = child(parent, "spring.application.name=api");
    ConfigurableApplicationContext admin = child(parent, "spring.application.name=admin");

    assertThat(Cluster.port(api)).isEqualTo(GossipNode.DEFAULT_PORT);
    assertThat(Cluster.port(admin)).isEqualTo(GossipNode.DEFAULT_PORT + 1);
    assertThat(output).doesNotContain(WARNING);
  }

  @Test
  void twoNodesThatOfferOneNameAreToldToChooseNames(CapturedOutput output) {
    assumeTrue(canListen(), "this system has only one loopback address");
    ConfigurableApplicationContext parent = plainParent();

    child(parent, "spring.application.name=shop");
    child(parent, "spring.application.name=shop", "gossip.instance.register=false");
    assertThat(output).doesNotContain(WARNING);
    child(parent, "spring.application.name=shop");

    assertThat(output.getOut()).containsOnlyOnce(WARNING).contains("own spring.application.name");
  }

  @Test
  void aSecondWebServerOfOneNodeIsToldToChooseThePort(CapturedOutput output) {
    ConfigurableApplicationContext parent = cluster.plain("shop");
    child(parent).close();
    int api = Cluster.webPort(child(parent));
    assertThat(output).doesNotContain(WARNING);

    int admin = Cluster.webPort(child(parent));

    assertThat(output)
        .contains(WARNING, "ports " + api + " and " + admin, "Set gossip.instance.port");
  }

  @Test
  void theWebServerOfAChildNeitherReplacesNorEndsThatOfItsParent() {
    ConfigurableApplicationContext parent =
        child(plainParent(), "spring.application.name=shop", "gossip.bind.port=0");
    LocalService service = parent.getBean(LocalService.class);
    int port = Cluster.webPort(parent);

    ConfigurableApplicationContext admin = child(parent, "management.server.port=0");
    assertThat(service.record().port()).isEqualTo(port);
    assertThat(service.record().metadata()).doesNotContainKey("management.port");

    admin.close();
    assertThat(service.record().status()).isEqualTo(ServiceStatus.UP);
  }

  @Test
  void aChosenPortNeedsNoWarning(CapturedOutput output) {
    ConfigurableApplicationContext parent = cluster.plain("shop", "gossip.instance.port=8091");

    child(parent);
    child(parent);

    assertThat(output).doesNotContain(WARNING);
  }

  private static ConfigurableApplicationContext plainParent() {
    ConfigurableApplicationContext parent = new AnnotationConfigApplicationContext();
    parent.refresh();
    return parent;
  }

  private ConfigurableApplicationContext child(
      ConfigurableApplicationContext parent, String... properties) {
    ConfigurableApplicationContext child =
        new SpringApplicationBuilder(Cluster.Application.class)
            .web(WebApplicationType.SERVLET)
            .properties(properties)
            .properties("gossip.bind.host=" + HOST, "gossip.shutdown.drain-delay=0s")
            .parent(parent)
            .run("--server.port=0", "--server.address=127.0.0.1", "--gossip.test.isolated=false");
    children.push(child);
    return child;
  }

  private static boolean canListen() {
    try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getByName(HOST))) {
      return socket.isBound();
    } catch (IOException e) {
      return false;
    }
  }
}
