package io.gossip.lab;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** Clusters of one name stay apart when an address of one goes to the other. */
@NetworkLab
class ApartScenariosTest {

  @Test
  void environmentsWithHeadlessSeedNamesStayApartAndSaySo(Lab lab) {
    NameServer names = lab.nameServer();
    Cluster production = lab.nodes("oak", "elm").with(node -> node.seeds("production.test"));
    Node oak = production.node("oak");
    Node elm = production.node("elm");
    Node fir = lab.node("fir").seeds("staging.test");
    String reused = elm.host().address();
    names.name("production.test", oak.host().address(), reused);
    names.name("staging.test", fir.host().address());
    production.and(Cluster.of(fir)).with(node -> node.host().asks(names)).start();
    production.within(ofSeconds(30)).seesEachOther();

    elm.leave(); // the name of production keeps its address, as a cache does
    names.name("staging.test", fir.host().address(), reused);
    Node yew = elm.host().node("yew").seeds("staging.test").start();

    oak.awaitLog("WARN", "KEPT_APART", reused, "gossip.cluster-name");
    yew.awaitLog("WARN", "KEPT_APART", oak.host().address());
    Cluster.of(fir, yew).within(ofSeconds(30)).seesEachOther();
    assertThat(oak.view()).hasSize(2);
    assertThat(yew.view()).hasSize(2);
  }

  @Test
  void laptopThatStartsAgainWithLocalhostStaysAloneAndSaysSo(Lab lab) {
    Cluster shared = lab.cluster("oak", "laptop");
    Node laptop = shared.node("laptop");
    laptop.leave();

    laptop.seeds("localhost").start();

    laptop.awaitLog("WARN", "KEPT_APART", shared.node("oak").host().address());
    assertThat(laptop.view()).hasSize(1);
  }
}
