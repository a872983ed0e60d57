package io.gossip.internal.run;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.gossip.membership.Member;
import io.gossip.membership.MemberStatus;
import io.gossip.membership.Membership;
import io.gossip.membership.NodeId;
import io.gossip.membership.ProtocolRange;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

class DefaultNameWarningTest {

  private final Logger logger = (Logger) LoggerFactory.getLogger(DefaultNameWarning.class);
  private final ListAppender<ILoggingEvent> lines = new ListAppender<>();

  @BeforeEach
  void listen() {
    lines.start();
    logger.addAppender(lines);
  }

  @AfterEach
  void stopListening() {
    logger.detachAppender(lines);
  }

  private static Member member(String name, String host, int port) {
    return new Member(
        new NodeId(name),
        1,
        0,
        MemberStatus.ALIVE,
        new InetSocketAddress(host, port),
        "",
        new ProtocolRange(1, 1),
        0,
        Map.of());
  }

  private static void look(DefaultNameWarning warning, String otherHost) {
    Member self = member("a", "10.0.0.1", 7946);
    Member other = member("b", otherHost, 7947);
    warning.checkClusterName(new Membership(1, 0, self, List.of(self, other), List.of()));
  }

  @Test
  void membersOnOtherMachinesWithTheDefaultNameCauseOneWarning() {
    DefaultNameWarning warning = new DefaultNameWarning("default");
    look(warning, "10.0.0.1");
    assertThat(lines.list).isEmpty();

    look(warning, "10.0.0.2");
    look(warning, "10.0.0.2");
    assertThat(lines.list)
        .singleElement()
        .extracting(ILoggingEvent::getFormattedMessage)
        .asString()
        .contains("gossip.cluster-name", "b at 10.0.0.2:7947");
  }

  @Test
  void clusterWithItsOwnNameCausesNoWarning() {
    look(new DefaultNameWarning("shop"), "10.0.0.2");
    assertThat(lines.list).isEmpty();
  }
}
