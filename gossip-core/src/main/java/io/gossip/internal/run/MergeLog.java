package io.gossip.internal.run;

import io.gossip.membership.AddressText;
import io.gossip.swim.Merge;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Logs each merge with its reason, so that an operator can find out how two clusters met. */
final class MergeLog {
  private static final Logger log = LoggerFactory.getLogger(MergeLog.class);

  private MergeLog() {}

  static void add(Merge merge) {
    String with = AddressText.of(merge.with());
    switch (merge.reason()) {
      case OWN_SEED -> merged(with, "that is the address of one of its seeds");
      case COMMON_MEMBER -> merged(with, "both know the same member");
      case COMMON_SEED -> merged(with, "both have a seed at the same address");
      case ASSUMED ->
          log.warn(
              "This gossip node merges with the cluster of {} without proof that they belong"
                  + " together. They met at a reused address, and that member's version cannot show"
                  + " a proof. It is accepted because this node has no seeds or is a seed itself."
                  + " This is expected while a cluster is upgraded. If the member belongs to another"
                  + " environment, give each environment a gossip.cluster-name of its own",
              with);
    }
  }

  private static void merged(String with, String reason) {
    log.info("This gossip node merges with the cluster of {}, because {}", with, reason);
  }
}
