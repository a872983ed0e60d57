package io.gossip.swim.kernel;

import io.gossip.swim.Misconduct;
import io.gossip.swim.Output;
import io.gossip.swim.SwimStats;
import io.gossip.swim.SwimStats.Counter;
import io.gossip.swim.SwimStats.Drop;
import io.gossip.swim.view.PacketOrigin;
import io.gossip.swim.view.Peer;

/**
 * Counts and reports misconduct of other members. A member checks news before it passes it on, so a
 * member that sends forged news has forged it, or does not check. The report names the sender only
 * if its address is proven: otherwise an attacker could put the blame on an honest member.
 */
public final class MisconductReports {

  private final PacketOrigin source;
  private final SwimStats stats;
  private final Output output;

  MisconductReports(PacketOrigin source, SwimStats stats, Output output) {
    this.source = source;
    this.stats = stats;
    this.output = output;
  }

  /**
   * Reports that the news just received about this subject lacks a valid signature of the member
   * that has to sign it.
   */
  public void forged(String what, Object subject) {
    stats.drop(Drop.FORGED);
    output.refused(source.proven(), Misconduct.FORGED, what + " of " + subject);
  }

  /**
   * Reports a member whose accusations do not count for a while. It is named because it signed
   * them.
   */
  public void silenced(Peer accuser, int refuted) {
    stats.add(Counter.ACCUSERS_SILENCED);
    output.refused(
        accuser.address(),
        Misconduct.ACCUSER,
        accuser.member.id() + " accused " + refuted + " members that refuted");
  }
}
