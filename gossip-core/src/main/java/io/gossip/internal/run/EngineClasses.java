package io.gossip.internal.run;

import java.util.List;
import org.slf4j.LoggerFactory;

/**
 * The classes of the engine that have a static initializer, or a nested class with one. If a full
 * heap makes an initializer fail, the JVM never tries it again, and no node of the process could
 * recover. So they all run before the first node does.
 */
final class EngineClasses {

  private static final String TEXT =
      """
      addon.numbers.protocol.NumberNames addon.revocation.protocol.ListConfirmation
      addon.table.protocol.Table addon.table.protocol.TablePages addon.table.protocol.TableRepair
      membership.AddressText membership.Evidence membership.MemberStatus membership.Precedence
      membership.Problem membership.TrailEntry swim.GossipMode swim.Merge swim.Misconduct swim.Rule
      swim.SeedText swim.Sharing swim.StreamEnd swim.SwimReport swim.SwimStats
      swim.detect.CrashQuorum swim.detect.LocalMember swim.detect.Probe swim.detect.Reconciler
      swim.detect.RepliesToDeparted swim.engine.Addressing swim.engine.Receiver
      swim.explain.LastMinuteStats swim.join.SourceContact swim.kernel.BandwidthShares
      swim.kernel.Requests swim.kernel.Timers swim.spread.Broadcast swim.spread.Broadcasts
      swim.view.CompactTrailEntry swim.view.Convergence swim.view.HashTree swim.view.MembershipList
      swim.view.PacketOrigin swim.view.RoundTrip swim.view.Rumor swim.view.StateCopy
      swim.view.StateWriter swim.view.Suspicion swim.view.Trail swim.view.VersionedState
      swim.view.Zone wire.EntryUse wire.EvidenceCode wire.Fields wire.MalformedPacketException
      wire.MessageType wire.Notice wire.NumberList wire.Proof wire.Protocol wire.RangeStatus
      wire.RefusalReason wire.TableName
      """;

  /** The names below {@code io.gossip}. */
  static final List<String> NAMES = List.of(TEXT.strip().split("\\s+"));

  private EngineClasses() {}

  static void initialize() {
    ClassLoader loader = EngineClasses.class.getClassLoader();
    for (String name : NAMES) {
      try {
        for (Class<?> member : Class.forName("io.gossip." + name, false, loader).getNestMembers()) {
          Class.forName(member.getName(), true, loader);
        }
      } catch (ClassNotFoundException | LinkageError e) { // as in a native image or a shaded jar
        LoggerFactory.getLogger(EngineClasses.class).debug("{} is initialized later", name, e);
      }
    }
  }
}
