package io.gossip.applications;

import static io.gossip.applications.Movers.awaitCalls;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Applications that have the starter beside the client of a real ZooKeeper. */
@Tag("slow")
class ZooKeeperTest {

  private static final String PREFIX = "--spring.cloud.zookeeper.";
  private static final String CLIENT = Pom.cloud("zookeeper-discovery");

  private static final Ports SERVER = Ports.free();
  private static final Movers movers =
      new Movers(
          PREFIX + "connect-string=" + Ports.HOST + ":" + SERVER.http(),
          PREFIX + "discovery.instance-host=" + Ports.HOST);

  private static Application mover;

  /** Calls {@code prices-v2} by the alias {@code prices}. */
  private static ApplicationProcess desk;

  @BeforeAll
  static void start(@TempDir Path data) {
    Pom withLibrariesOfTheServer =
        Pom.of(
            CLIENT,
            "io.dropwizard.metrics:metrics-core:4.2.40",
            "org.xerial.snappy:snappy-java:1.1.10.13");
    Application server = Application.compile("zookeeperserver.ZooKeeper", withLibrariesOfTheServer);
    ApplicationProcess zooKeeper = movers.add(server.start("zookeeper", SERVER, data.toString()));
    mover = Application.compile("mover.Mover", Movers.pom(CLIENT));
    zooKeeper.awaitLine("ZooKeeper listens");
    desk = movers.start(mover, "desk", movers.seed, PREFIX + "dependencies.prices.path=/prices-v2");
  }

  @AfterAll
  static void stop() {
    movers.close();
  }

  @Test
  void registryGivesTheSeeds() {
    movers.assertThatRegistryGivesSeeds(mover);
  }

  @Test
  void membersThatAreOutOfServiceOrBelowAnotherRootAreNotCalled() {
    try (ApplicationProcess blue = movers.start(mover, "stock");
        ApplicationProcess green =
            movers.start(mover, "stock", PREFIX + "discovery.initial-status=OUT_OF_SERVICE");
        ApplicationProcess staging =
            movers.start(mover, "stock", PREFIX + "discovery.root=/staging")) {
      awaitKnown(blue, green, staging);

      awaitCalls(desk, "stock", blue);
      assertThat(desk.get("/instances/stock"))
          .hasLineCount(1)
          .contains("registered-in=zookeeper"); // a member
    }
  }

  @Test
  void anAliasDoesNotReachAMemberThatHasItsName() {
    try (ApplicationProcess old = movers.start(mover, "prices");
        ApplicationProcess meant = movers.start(mover, "prices-v2")) {
      awaitKnown(old, meant);

      awaitCalls(desk, "prices", meant);
    }
  }

  @Test
  void aMembersUriHasThePathOfItsEntry() {
    String spec = PREFIX + "discovery.uri-spec={scheme}://{address}:{port}/api";
    try (ApplicationProcess mail = movers.start(mover, "mail", spec)) {
      awaitKnown(mail);

      desk.awaitThat(() ->
          assertThat(desk.get("/instances/mail"))
              .contains(
                  ":" + mail.ports().http() + "/api ", "registered-in=zookeeper")); // a member
    }
  }

  /** Waits until the desk's view of the cluster has these instances as UP. */
  private static void awaitKnown(ApplicationProcess... members) {
    desk.awaitStarted();
    for (ApplicationProcess each : members) {
      each.awaitStarted().awaitLine("is announced as UP");
      desk.awaitThat(() -> assertThat(desk.get("/up-members")).contains(":" + each.ports().http()));
    }
  }
}
