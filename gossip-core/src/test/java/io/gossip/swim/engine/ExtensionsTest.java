package io.gossip.swim.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.gossip.swim.TwoNodes;
import io.gossip.swim.extension.Extension;
import io.gossip.swim.view.Peer;
import io.gossip.wire.Message;
import io.gossip.wire.ProbeMessage.Ack;
import io.gossip.wire.ProbeMessage.Ping;
import io.gossip.wire.TableMessage.TableRoot;
import io.gossip.wire.TableName;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

class ExtensionsTest {

  /** Sends its count with each ping, and keeps the last count of each member. */
  private static final class Counts implements Extension {
    private final Map<String, Long> byMember = new TreeMap<>();
    private long own = 1;

    @Override
    public boolean handles(Message message) {
      return message instanceof TableRoot;
    }

    @Override
    public void addToPing(Consumer<Message> ping) {
      ping.accept(new TableRoot(TableName.SETTINGS, own));
    }

    @Override
    public void packet(long now, Peer sender, List<Message> messages) {
      for (Message message : messages) {
        if (message instanceof TableRoot count) {
          byMember.put(sender.member.id().value(), count.sum());
        }
      }
    }

    void addTo(Swim engine) {
      engine.extend(host -> this);
    }
  }

  private final Counts atA = new Counts();

  @Test
  void extensionThatTheEngineDoesNotKnowReachesAnotherMember() {
    Counts atB = new Counts();
    TwoNodes nodes = nodes(atB::addTo);

    nodes.a.swim.input(0, now -> atA.own = 7);
    nodes.a.pings();

    assertThat(atB.byMember).isEqualTo(Map.of("a", 7L));
  }

  @Test
  void memberWithoutExtensionsAnswersAPingWithTheirMessages() {
    TwoNodes nodes = nodes(engine -> {});

    nodes.a.pings();

    assertThat(nodes.a.said(TableRoot.class)).isNotEmpty();
    assertThat(nodes.b.said(Ack.class)).hasSameSizeAs(nodes.a.said(Ping.class));
  }

  @Test
  void runningEngineTakesNoFurtherExtension() {
    Swim running = new TwoNodes().a.swim;

    assertThatThrownBy(() -> atA.addTo(running)).hasMessageContaining("before the start");
  }

  private TwoNodes nodes(Consumer<Swim> extendB) {
    TwoNodes nodes = new TwoNodes(TwoNodes.QUIET, atA::addTo, extendB);
    nodes.forget();
    return nodes;
  }
}
