package io.gossip.addon.messages.protocol.stream;

import io.gossip.membership.NodeId;
import io.gossip.message.MissedMessages;
import java.net.InetSocketAddress;

/** The effects of {@link MessageStreams}. An implementation must not call it back. */
public interface StreamOutput {

  /** Opens a stream with this positive number, and sends its first frame. */
  void connect(long stream, InetSocketAddress to, Frame.Hello hello);

  /** Returns whether a stream takes further frames now. */
  boolean isWritable(long stream);

  void write(long stream, Frame frame);

  /** Closes a stream, and reports nothing more about it. */
  void close(long stream);

  /** Counts a frame that was not valid, or whose signature was false. Its stream is closed next. */
  void refused(long stream, boolean isForged);

  /** Passes messages of another member to the listeners. */
  void received(NodeId publisher, Batch batch, long ageNanos);

  void missed(MissedMessages missed);

  /** Reports whether enough listeners hold a published batch: once for each, and in their order. */
  void held(boolean isHeld);

  /** Sets {@link StreamMember#UNDELIVERED} in this member's state; 0 removes it. */
  void undelivered(long last);
}
