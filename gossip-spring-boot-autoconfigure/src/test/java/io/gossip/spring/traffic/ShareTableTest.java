package io.gossip.spring.traffic;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.GossipNode;
import io.gossip.spring.service.GossipServices;
import io.gossip.spring.service.Shares;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.actuate.endpoint.web.WebEndpointResponse;

class ShareTableTest {

  @Test
  void theFirstFormatIsRead() {
    assertThat(ShareTable.parse("1.0+%26+m%C3%BC=5&2=10").percents())
        .isEqualTo(Map.of("1.0 & mü", 5, "2", 10));
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "2", "=5", "2=x", "2=-1", "2=101", "1=60&2=60", "%zz=1", "2=10&"})
  void aValueThatMakesNoSenseStandsForNoShares(String value) {
    assertThat(ShareTable.parse(value)).isEqualTo(Shares.NONE);
  }

  @Test
  void aMemberWithoutSettingsRefusesAShareWithTheReasonAndFollowsNone() {
    try (GossipNode node = GossipNode.builder().insecure().build();
        ShareTable table = new ShareTable(node)) {
      GossipTrafficEndpoint endpoint =
          new GossipTrafficEndpoint(node, table, new GossipServices(node::members, true), null);

      WebEndpointResponse<?> answer = endpoint.setShare("stock", "2", "10", null);

      assertThat(answer.getStatus()).isEqualTo(403);
      assertThat(String.valueOf(answer.getBody())).contains("gossip.encryption.keys");
      assertThat(node.state()).isEmpty();
    }
  }
}
