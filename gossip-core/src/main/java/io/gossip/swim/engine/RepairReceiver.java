package io.gossip.swim.engine;

import io.gossip.swim.members.Peer;
import io.gossip.swim.sync.AntiEntropy;
import io.gossip.swim.sync.CatchUp;
import io.gossip.swim.sync.CatchUpAnswers;
import io.gossip.wire.Header;
import io.gossip.wire.Message;
import io.gossip.wire.RepairMessage.BucketHashes;
import io.gossip.wire.RepairMessage.Digest;
import io.gossip.wire.RepairMessage.Fetch;
import io.gossip.wire.RepairMessage.Offer;
import io.gossip.wire.ViewFilter;

/** Passes the messages with which members compare their views to the classes that handle them. */
final class RepairReceiver {
  private final AntiEntropy antiEntropy;
  private final CatchUp catchUp;
  private final CatchUpAnswers catchUpAnswers;

  RepairReceiver(AntiEntropy antiEntropy, CatchUp catchUp, CatchUpAnswers catchUpAnswers) {
    this.antiEntropy = antiEntropy;
    this.catchUp = catchUp;
    this.catchUpAnswers = catchUpAnswers;
  }

  /** Handles a message of an active member, and returns whether it was expected. */
  boolean handle(long now, Peer sender, Header header, Message message) {
    if (message instanceof ViewFilter filter) {
      catchUpAnswers.asked(now, sender, header.viewHash(), filter);
    } else if (!sender.isEchoed()) {
      antiEntropy.requestedByUnverified(now, sender);
    } else if (message instanceof BucketHashes hashes) {
      antiEntropy.bucketHashes(now, sender, hashes);
    } else if (message instanceof Digest digest) {
      antiEntropy.digest(now, sender, digest);
    } else if (message instanceof Fetch fetch) {
      antiEntropy.fetch(now, sender, fetch);
    } else if (message instanceof Offer offer) {
      catchUp.found(antiEntropy.offer(now, sender, offer));
    } else {
      return false;
    }
    return true;
  }
}
