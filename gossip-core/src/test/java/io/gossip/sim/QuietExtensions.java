package io.gossip.sim;

import io.gossip.addon.numbers.protocol.NumberOutput;
import io.gossip.addon.numbers.protocol.NumberRounds;
import io.gossip.addon.registry.protocol.LeaseOutput;
import io.gossip.addon.registry.protocol.LeaseProtocol;
import io.gossip.addon.registry.protocol.LeaseRow;
import io.gossip.addon.registry.protocol.StatusProtocol;
import io.gossip.addon.table.protocol.TableOutput;
import io.gossip.addon.table.protocol.Tables;
import io.gossip.membership.Member;
import io.gossip.membership.NodeId;
import io.gossip.swim.engine.Swim;
import io.gossip.wire.NumberList;
import io.gossip.wire.TableEntry;
import io.gossip.wire.TableMessage.TableAnswer;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The extensions of a real node, for an application that trusts everything and uses nothing. */
public final class QuietExtensions implements TableOutput, NumberOutput, LeaseOutput {

  private QuietExtensions() {}

  /** Adds them to an engine that has not started. */
  public static void addTo(Swim engine) {
    QuietExtensions output = new QuietExtensions();
    engine.extend(host -> new Tables(host, name -> output));
    engine.extend(host -> new NumberRounds(host, output));
    engine.extend(host -> new LeaseProtocol(host, output, new SimTrust()));
    engine.extend(host -> new StatusProtocol(host, request -> true, new SimTrust()));
  }

  @Override
  public void changed(String key, @Nullable LeaseRow lease) {}

  @Override
  public void heldFor(int seconds) {}

  @Override
  public void doubted(List<LeaseRow> leases) {}

  @Override
  public List<Double> own() {
    return List.of();
  }

  @Override
  public boolean trusts(Member sender) {
    return true;
  }

  @Override
  public boolean isGenuine(TableEntry entry) {
    return true;
  }

  @Override
  public void received(TableEntry entry) {}

  @Override
  public void received(Member member, NumberList.Line line, long ageNanos, long lifeNanos) {}

  @Override
  public void held(long ticket, boolean isHeld) {}

  @Override
  public void fetched(boolean isFromMember) {}

  @Override
  public void asked(NodeId asker, long nonce, TableEntry entry) {}

  @Override
  public void surveyed(long ticket, Map<NodeId, TableAnswer> answers) {}

  @Override
  public void leavesAsLastHolder() {}
}
