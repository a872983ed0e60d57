package io.gossip.addon.messages.protocol.stream;

import io.gossip.swim.Signer;
import io.gossip.wire.Header;
import io.gossip.wire.OwnerKey;
import io.gossip.wire.Payload;
import io.gossip.wire.SignedBytes;
import org.jspecify.annotations.Nullable;

/** Signs the batches of this node, and checks those of publishers that sign. */
final class BatchSignatures {

  private final long cluster;
  private final @Nullable Signer signer;

  BatchSignatures(String cluster, @Nullable Signer signer) {
    this.cluster = Header.clusterHash(cluster);
    this.signer = signer;
  }

  Frame.@Nullable SignedHash sign(long publisher, long last, Batch batch) {
    if (signer == null) {
      return null;
    }
    Payload hash = batch.hash();
    return new Frame.SignedHash(
        last, hash, signer.sign(SignedBytes.batch(cluster, publisher, last, hash)));
  }

  boolean isFrom(StreamMember publisher, Frame.@Nullable SignedHash proof) {
    OwnerKey key = publisher.key();
    if (key == null) {
      return signer == null || !signer.isRequired();
    }
    return proof != null
        && (signer == null
            || signer.isSignedBy(
                key,
                SignedBytes.batch(cluster, publisher.handle(), proof.last(), proof.hash()),
                proof.signature()));
  }
}
