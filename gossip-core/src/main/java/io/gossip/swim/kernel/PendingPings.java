package io.gossip.swim.kernel;

import io.gossip.swim.view.Peer;
import java.net.InetSocketAddress;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The pings that this node has sent and that may still be answered, by nonce. */
public final class PendingPings {

  /** A part of this node that sends pings. */
  public interface Sender {
    /** Handles the answer to one of its pings. */
    Result acked(long now, Answer answer);
  }

  /**
   * An ack.
   *
   * @param member the sender, if it is known and the ack comes from its address
   * @param handle the handle that the sender says it has
   * @param held the version of this node's state that the sender holds
   */
  public record Answer(
      long nonce, @Nullable Peer member, long handle, InetSocketAddress from, long held) {}

  /** What an answer shows. */
  public enum Result {
    /** Nothing: it does not answer a ping that this node sent to its sender. */
    UNEXPECTED,
    /** The sender is at its address, because no other node knows the nonce. */
    PROOF,
    /** The member is alive. Relays know the nonce as well, so the address is not proven. */
    ALIVE,
    /** The member is at its address, and the ping carried no news: this is a sample. */
    SAMPLE,
    /** The member has the records that it was sent together with the ping. */
    REPAIRED
  }

  private final Map<Long, Sender> senders = new LinkedHashMap<>();

  public void add(long nonce, Sender sender) {
    senders.put(nonce, sender);
  }

  public void remove(long nonce) {
    senders.remove(nonce);
  }

  public Result acked(long now, Answer answer) {
    Sender sender = senders.get(answer.nonce);
    return sender == null ? Result.UNEXPECTED : sender.acked(now, answer);
  }
}
