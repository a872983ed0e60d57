package io.gossip.wire;

import io.gossip.membership.Evidence;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;

/**
 * The bytes that members sign. Each kind of statement begins with its own text and the cluster, so
 * that a signature cannot be used for another kind of statement or in another cluster.
 */
public final class SignedBytes {

  private static final int PREFIX_BYTES = 64;

  private SignedBytes() {}

  /** Returns the statement of a member that it is alive, with this key, incarnation and address. */
  public static byte[] record(long cluster, Update.Alive alive, OwnerKey owner) {
    return bytes(
        "gossip-record-v1",
        cluster,
        sink -> {
          owner.write(sink);
          sink.text(alive.id().value())
              .varint(alive.generation())
              .incarnation(alive.incarnation())
              .address(alive.address())
              .text(alive.zone())
              .int8(alive.protocol().min())
              .int8(alive.protocol().max());
        });
  }

  /** Returns the statement of a member that it has left. */
  public static byte[] left(long cluster, long handle, int incarnation) {
    return bytes("gossip-left-v1", cluster, sink -> sink.int64(handle).incarnation(incarnation));
  }

  /**
   * Returns the statement of a member that its state has these entries at this version.
   *
   * @param entries in the order of their versions; deletions are not signed
   */
  public static byte[] state(long cluster, long handle, long version, List<Update.Entry> entries) {
    return bytes(
        "gossip-state-v1",
        cluster,
        sink -> {
          sink.int64(handle).varint(version);
          for (int i = 0; i < entries.size(); i++) {
            if (entries.get(i).value() != null) {
              entries.get(i).write(sink);
            }
          }
        });
  }

  /** Returns the accusation that a member does not answer, or that its process is gone. */
  public static byte[] accusationBytes(
      long cluster, long handle, int incarnation, long accuser, Evidence evidence) {
    return bytes(
        "gossip-charge-v1",
        cluster,
        sink ->
            sink.int64(handle)
                .incarnation(incarnation)
                .int64(accuser)
                .int8(EvidenceCode.of(evidence)));
  }

  /**
   * Returns the statement of a member that its messages up to this number end with a batch of this
   * hash.
   */
  public static byte[] batch(long cluster, long publisher, long last, Payload hash) {
    return bytes(
        "gossip-batch-v1", cluster, sink -> sink.int64(publisher).int64(last).bytes(hash.bytes()));
  }

  /** Returns the statement of an authority that it has written this entry. */
  public static byte[] tableEntry(long cluster, TableEntry entry) {
    return bytes("gossip-table-v1", cluster, entry.withSignature(null)::write);
  }

  /** Returns the statement of an authority that it has written this entry. */
  public static byte[] leaseEntry(long cluster, LeaseEntry entry) {
    return bytes("gossip-lease-v1", cluster, entry.withSignature(null)::write);
  }

  /** Returns the statement of an authority that it makes this request. */
  public static byte[] statusRequest(long cluster, StatusRequest request) {
    return bytes("gossip-status-v1", cluster, request.withSignature(null)::write);
  }

  /** The part of a statement that follows its text and the cluster. */
  private interface Content {
    void write(ByteSink to);
  }

  private static byte[] bytes(String kind, long cluster, Content content) {
    ByteSink counter = ByteSink.counting();
    content.write(counter);
    ByteBuffer bytes = ByteBuffer.allocate(PREFIX_BYTES + counter.count());
    bytes.put(kind.getBytes(StandardCharsets.US_ASCII)).put((byte) 0).putLong(cluster);
    content.write(ByteSink.into(bytes));
    byte[] statement = new byte[bytes.position()];
    bytes.flip().get(statement);
    return statement;
  }
}
