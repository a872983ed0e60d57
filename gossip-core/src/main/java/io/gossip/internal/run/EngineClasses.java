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
      addon.numbers.protocol.NumberNames
      addon.revocation.protocol.ListConfirmation addon.table.protocol.Table
      addon.table.protocol.TablePages addon.table.protocol.TableRepair membership.AddressText
      membership.Evidence membership.MemberStatus membership.Precedence membership.Problem
      membership.TrailEntry swim.GossipMode swim.Merge swim.Misconduct swim.Rule swim.SeedText
      swim.Sharing swim.StreamEnd swim.SwimReport swim.SwimStats
      swim.engine.Addressing swim.engine.Receiver swim.join.Admission swim.join.Proofs
      swim.view.CompactTrailEntry swim.view.Convergence swim.view.HashTree
      swim.explain.LastMinuteStats swim.view.MembershipList swim.view.PacketOrigin
      swim.kernel.PendingPings swim.view.RoundTrip swim.view.Rumor swim.view.StateCopy
      swim.view.StateWriter swim.view.Suspicion swim.kernel.Timers swim.view.Trail
      swim.view.VersionedState swim.view.Zone swim.detect.Probe swim.spread.Broadcast
      swim.spread.Broadcasts swim.detect.CrashQuorum swim.detect.LocalMember
      swim.detect.Reconciler swim.detect.ReturnChecks swim.kernel.BandwidthShares
      swim.detect.RepliesToDeparted wire.EntryUse wire.EvidenceCode wire.MalformedPacketException
      wire.MessageType wire.Notice
      wire.NumberList wire.Proof wire.Protocol wire.RangeStatus wire.RefusalReason
      wire.TableName wire.Fields swim.join.SourceContact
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
