package io.gossip.spring.revocation;

import io.gossip.GossipNode;
import io.gossip.membership.Membership;
import io.gossip.revocation.Revocation;
import io.gossip.setting.SettingRefusedException;
import java.util.stream.Stream;

/** The members whose ids end with their processes, so that a restart would lift a revocation. */
public final class GeneratedIds {

  private static final String STATE_KEY = "gossip.id";

  private GeneratedIds() {}

  /** Tells the members that sign that this node gets another id at each start. */
  public static void announce(GossipNode node) {
    node.put(STATE_KEY, "generated");
  }

  /** Throws if the subject is the id of such a member, present or departed. */
  static void refuse(Revocation revocation, Membership view) {
    String id = revocation.subject();
    if (revocation.kind() == Revocation.Kind.MEMBER
        && Stream.concat(view.members().stream(), view.departed().stream())
            .anyMatch(
                each -> each.id().value().equals(id) && each.state().containsKey(STATE_KEY))) {
      throw new SettingRefusedException(
          SettingRefusedException.Reason.INVALID,
          "the id "
              + id
              + " is generated, so a restart would end its revocation: revoke its certificate, or "
              + id.substring(0, id.lastIndexOf('-') + 1)
              + "* for all such members, or give it a gossip.node-id. To revoke only this process,"
              + " use "
              + id
              + "*");
    }
  }
}
