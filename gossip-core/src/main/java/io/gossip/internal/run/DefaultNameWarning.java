package io.gossip.internal.run;

import io.gossip.membership.AddressText;
import io.gossip.membership.Member;
import io.gossip.membership.Membership;
import io.gossip.swim.SwimConfig;
import java.net.InetAddress;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Warns once if a cluster on several machines has the default name. Two installations that both
 * kept this name become one cluster as soon as one of them reaches the other.
 */
final class DefaultNameWarning {

  private static final Logger log = LoggerFactory.getLogger(DefaultNameWarning.class);

  private boolean isDue;

  DefaultNameWarning(String cluster) {
    isDue = cluster.equals(SwimConfig.lan().cluster());
  }

  void checkClusterName(Membership view) {
    if (!isDue) {
      return;
    }
    InetAddress own = view.self().address().getAddress();
    for (Member member : view.members()) {
      InetAddress other = member.address().getAddress();
      if (!other.equals(own) && !other.isLoopbackAddress()) {
        isDue = false;
        log.warn(
            "The gossip cluster has members on other machines, such as {} at {}, and still has the"
                + " name 'default'. Any other installation with that name can join it: set"
                + " gossip.cluster-name to a name of its own",
            member.id(),
            AddressText.of(member.address()));
        return;
      }
    }
  }
}
