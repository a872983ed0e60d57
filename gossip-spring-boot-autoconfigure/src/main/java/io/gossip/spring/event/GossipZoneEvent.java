package io.gossip.spring.event;

import io.gossip.GossipNode;
import io.gossip.membership.Member;
import io.gossip.membership.Membership;
import io.gossip.membership.OneLine;
import java.util.List;

/** An event about a whole zone or region. */
public abstract class GossipZoneEvent extends GossipNodeEvent {

  private static final long serialVersionUID = 1L;

  private final String zone;
  private final transient List<Member> members;

  GossipZoneEvent(GossipNode node, Membership view, String zone, List<Member> members) {
    super(node, view);
    this.zone = zone;
    this.members = members;
  }

  /**
   * Returns the name of the zone, or of the region. The name of a region is the part of its zones'
   * names before the first slash.
   */
  public String zone() {
    return zone;
  }

  /**
   * Returns the members that are suspected only because of this event, or are no longer suspected
   * because of it, ordered by id.
   */
  public List<Member> members() {
    return members;
  }

  @Override
  public String toString() {
    return getClass().getSimpleName()
        + "["
        + OneLine.of(zone)
        + ", seen from "
        + view().self().id()
        + "]";
  }
}
