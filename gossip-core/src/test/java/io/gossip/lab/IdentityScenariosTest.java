package io.gossip.lab;

import static java.time.Duration.ofSeconds;

import org.junit.jupiter.api.Test;

/**
 * Nodes that join under difficult conditions: full views, copies, wrong clocks, clusters of the
 * same name.
 */
@NetworkLab
class IdentityScenariosTest {

  @Test
  void viewFullOfNodesThatLeftHasRoomForTheNextOne(Lab lab) {
    Node oak = lab.node("oak").maxMembers(6).start();
    Node job = lab.node("job").maxMembers(6).seeds(oak).start();

    for (int i = 1; i <= 10; i++) {
      oak.within(ofSeconds(20)).sees(job);
      job.leaveAndReturnAs("job-" + i);
    }

    Cluster.of(oak, job).within(ofSeconds(20)).seesEachOther();
  }

  @Test
  void nodeIsMemberAgainWhenCopyOfItHasEnded(Lab lab) {
    Cluster cluster = lab.cluster("oak", "elm", "ash");
    Node copy = lab.host("copy").node("ash").seeds(cluster.node("oak")).start();
    cluster.only("oak", "elm").within(ofSeconds(20)).sees(copy);

    copy.leave();

    cluster.within(ofSeconds(60)).seesEachOther();
  }

  @Test
  void seedThatStartedWithWrongClockTakesOthersInOnceItIsRight(Lab lab) {
    WrongClock clock = lab.clock("1970-01-01 00:01:00");
    Node oak = lab.node("oak").clock(clock).start();
    lab.pass(ofSeconds(3));
    clock.setRight();
    lab.pass(ofSeconds(3));

    Node elm = lab.node("elm").seeds(oak).start();

    Cluster.of(oak, elm).within(ofSeconds(40)).seesEachOther();
  }

  @Test
  void nodeThatJoinsWithWrongClockIsMemberOnceItIsRight(Lab lab) {
    Node oak = lab.node("oak").start();
    WrongClock clock = lab.clock("1970-01-01 00:01:00");
    Node elm = lab.node("elm").clock(clock).seeds(oak).start();
    lab.pass(ofSeconds(3));

    clock.setRight();

    Cluster.of(oak, elm).within(ofSeconds(40)).seesEachOther();
  }
}
