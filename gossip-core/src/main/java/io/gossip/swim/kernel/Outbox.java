package io.gossip.swim.kernel;

import io.gossip.swim.SwimStats.Counter;
import io.gossip.swim.TokenBucket;
import io.gossip.swim.kernel.BandwidthShares.Share;
import io.gossip.swim.view.Dissemination;
import io.gossip.swim.view.Peer;
import io.gossip.wire.Header;
import io.gossip.wire.Limits;
import io.gossip.wire.Message;
import io.gossip.wire.MessageType;
import io.gossip.wire.PacketWriter;
import io.gossip.wire.ProbeMessage.Ping;
import io.gossip.wire.Protocol;
import io.gossip.wire.Update;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Packs messages into packets of limited size and sends them. Packets to members also carry rumors
 * that the member may lack (SWIM's piggybacking).
 */
public final class Outbox {

  /**
   * Bytes of news in a packet when the bandwidth cap leaves no room for more: enough for a signed
   * leave, or for a death with three signed accusations.
   */
  private static final int MIN_NEWS_BYTES = 256;

  private final Kernel kernel;
  private final int datagramBytes;
  private final int datagramOverhead;
  private final int frameOverhead;
  private final long cluster;
  private final BandwidthShares shares;
  private final TokenBucket bandwidth;
  private final TokenBucket departureBudget;
  private final PacketWriter writer;
  private final Dissemination.Offer offer = this::put;
  private final Dissemination.Offer offerToSameView = this::putUnlessInViewHash;
  private final Dissemination.Offer offerDepartures = this::putDeparture;
  private final Consumer<Message> attach = this::put;
  private final PingAttachments attachments;

  /**
   * The handle that the current packet has to name before its first record; 0 for none. A receiver
   * that does not know this node believes records only if they are meant for it.
   */
  private long addressee;

  /** The source of further messages for a ping. */
  public interface PingAttachments {
    void addTo(Consumer<Message> ping);
  }

  public Outbox(Kernel kernel, PingAttachments attachments) {
    this.kernel = kernel;
    this.attachments = attachments;
    this.datagramBytes = kernel.config.maxPacketSize();
    this.datagramOverhead = kernel.config.datagramOverhead();
    this.frameOverhead = kernel.config.frameOverhead();
    this.writer = new PacketWriter(kernel.packetSizes.large());
    this.cluster = Header.clusterHash(kernel.config.cluster());
    this.shares = new BandwidthShares(kernel.config);
    this.bandwidth = shares.membership;
    this.departureBudget = shares.departures;
  }

  /** The size limit in bytes of a packet to this member. A single larger message may exceed it. */
  public int room(Peer to) {
    return kernel.packetSizes.to(to);
  }

  /** Returns how the bandwidth is divided. */
  public BandwidthShares shares() {
    return shares;
  }

  /** The size limit in bytes of any packet. */
  public int largestPacket() {
    return kernel.packetSizes.large();
  }

  /** Sends these messages in one packet, without rumors. They must fit. */
  public void sendTogether(long now, Peer to, Share share, List<? extends Message> messages) {
    if (fill(kernel.packetSizes.large(), 0, messages, 0) < messages.size()) {
      throw new IllegalStateException("messages must fit a datagram: " + messages);
    }
    if (messages.stream().anyMatch(Update.Alive.class::isInstance)) {
      writer.addAddressee(to.handle);
    }
    ByteBuffer packet = writer.finish();
    shares.spend(now, share, packet.remaining() + datagramOverhead);
    transmit(to.address(), packet);
  }

  /** Returns how many of the first messages fit into {@code bytes}; at least one. */
  public static int countFitting(List<? extends Message> messages, int bytes) {
    int left = bytes;
    for (int i = 0; i < messages.size(); i++) {
      left -= PacketWriter.sizeOf(messages.get(i));
      if (left < 0) {
        return Math.max(1, i);
      }
    }
    return messages.size();
  }

  /** Returns whether packets to this member are smaller than usual. */
  public boolean isSmall(Peer to) {
    return room(to) < kernel.packetSizes.large();
  }

  /**
   * Sends a message to a member. The packet begins with {@code news}, which belongs to the message,
   * and ends with as many rumors as fit.
   */
  public void send(long now, Peer to, @Nullable Update news, Message message) {
    int room = room(to);
    if (isSmall(to)) {
      int least = PacketWriter.OVERHEAD + PacketWriter.sizeOf(message);
      least += news == null ? 0 : PacketWriter.sizeOf(news);
      room = least > room ? kernel.packetSizes.large() : room;
    }
    begin(false, room);
    addressee = message instanceof Ping ? 0 : to.handle; // a ping names its target itself
    if (news != null) {
      put(news);
    }
    put(message);
    if (message instanceof Ping) {
      attachments.addTo(attach);
    }
    // Another cluster may have the address of a dead member by now. The rumors would count as sent.
    if (to.isActive() || to.lastHeard() >= to.since) {
      piggyback(now, to);
    }
    flush(now, to.address());
  }

  /**
   * Sends a message and nothing else: to unknown nodes, and where an answer must not be longer than
   * the question.
   */
  public void sendBare(long now, InetSocketAddress to, Message message) {
    begin(false, kernel.packetSizes.large());
    put(message);
    flush(now, to);
  }

  /** Sends a ping and nothing else, in a datagram of the full size. */
  void sendFilled(long now, InetSocketAddress to, Ping ping) {
    begin(false, kernel.packetSizes.large());
    writer.addPadded(ping);
    kernel.stats.sent(MessageType.PING, 1);
    flush(now, to);
  }

  /**
   * Sends a message and nothing else, if the packet takes at most {@code bytes}.
   *
   * @return whether it was sent
   */
  public boolean sendWithin(long now, InetSocketAddress to, Message message, int bytes) {
    begin(false, kernel.packetSizes.large());
    writer.add(message);
    ByteBuffer packet = writer.finish();
    if (packet.remaining() > bytes) {
      return false;
    }
    kernel.stats.sent(message.type(), 1);
    send(now, to, packet);
    return true;
  }

  /**
   * Sends rumors to a member, if the bandwidth cap permits it.
   *
   * @param pull whether to ask the member for its rumors in return
   * @param always whether to send a packet even if there are no rumors for the member
   * @return whether a packet was sent
   */
  public boolean gossip(long now, Peer to, boolean pull, boolean always) {
    if (!hasRoom(now)) {
      return false;
    }
    begin(pull, room(to));
    addressee = to.handle;
    piggyback(now, to);
    if (writer.count() == 0 && isSmall(to)) { // a single rumor may need a large packet
      begin(pull, kernel.packetSizes.large());
      addressee = to.handle;
      piggyback(now, to);
    }
    boolean sends = always || writer.count() > 0;
    if (sends) {
      flush(now, to.address());
    }
    return sends;
  }

  /**
   * Sends deaths and leaves that a member may lack, although the bandwidth cap leaves no room. They
   * do not wait for other news. Their bytes still count against the cap, and a small budget per
   * second limits them.
   */
  public void sendDepartures(long now, Peer to) {
    if (hasSameView(to) || departureBudget.availableAt(now, 1) > now) {
      return;
    }
    int room = PacketWriter.OVERHEAD + MIN_NEWS_BYTES;
    begin(false, room);
    kernel.rumors.fill(kernel.list.activeCount(), writer.remaining(), offerDepartures);
    if (writer.count() > 0) {
      departureBudget.spend(now, room - writer.remaining());
      flush(now, to.address());
    }
  }

  /**
   * Sends messages to a member in at most {@code packets} datagrams. After the first datagram, the
   * bandwidth cap must have room for each. But a state that counts only as a whole is not cut off:
   * the next attempt would end at the same place.
   *
   * @return the number of messages sent, counted from the first of the list
   */
  public int sendAll(long now, Peer to, List<? extends Message> messages, int packets) {
    int sent = 0;
    for (int packet = 0; sent < messages.size(); packet++) {
      if (packet > 0
          && (packet >= packets || !hasRoom(now))
          && !continuesReset(messages.get(sent))) {
        break;
      }
      int before = sent;
      sent = fill(room(to), to.handle, messages, sent);
      if (sent == before) {
        sent = fill(kernel.packetSizes.large(), to.handle, messages, sent);
      }
      if (sent == before) {
        throw new IllegalStateException("message must fit a datagram: " + messages.get(sent));
      }
      flush(now, to.address());
    }
    return sent;
  }

  private static boolean continuesReset(Message message) {
    return message instanceof Update.State state && state.target() > 0 && state.from() > 0;
  }

  /**
   * Fills a packet with as many messages as fit, from index {@code from} on. Returns the index of
   * the next message.
   */
  private int fill(int room, long named, List<? extends Message> messages, int from) {
    begin(false, room);
    addressee = named;
    int next = from;
    while (next < messages.size() && put(messages.get(next))) {
      next++;
    }
    return next;
  }

  /**
   * Returns whether a member has reported the same view hash as this node's.
   *
   * <p>Only reports since the last change of this node's view count. A view can return to an
   * earlier hash, for example when a member joins and dies. Then old reports of members that know
   * of neither would match by mistake.
   */
  public boolean hasSameView(Peer peer) {
    return peer.viewHash() == kernel.list.viewHash()
        && peer.lastHeard() >= kernel.list.lastChange();
  }

  /** Returns whether the bandwidth cap has room for a packet that can wait. */
  public boolean hasRoom(long now) {
    return roomAt(now) <= now;
  }

  /** The time at which the bandwidth cap has room for such a packet, if nothing else is sent. */
  public long roomAt(long now) {
    return bandwidth.availableAt(now, datagramBytes);
  }

  /**
   * Returns whether all bytes sent so far are within the bandwidth cap. Then an answer that a
   * member waits for is sent, while news waits until there is room for a whole packet.
   */
  public boolean isWithinCap(long now) {
    return bandwidth.availableAt(now, 0) <= now;
  }

  /** Writes one frame with these messages to a stream; they must fit. */
  public void frame(long now, long stream, List<? extends Message> messages) {
    shares.spend(now, frameOutsideCap(stream, messages));
  }

  /** Writes a frame for which the caller has a budget of its own, and returns its bytes. */
  public int frameOutsideCap(long stream, List<? extends Message> messages) {
    // Frames are rare, and some are large. A permanent buffer for them would take most of this
    // node's memory.
    int size = PacketWriter.OVERHEAD;
    for (int i = 0; i < messages.size(); i++) {
      size += PacketWriter.sizeOf(messages.get(i));
    }
    int capacity = Math.min(size, Limits.FRAME_BYTES);
    PacketWriter frames = new PacketWriter(capacity);
    frames.begin(header(false), capacity);
    for (int i = 0; i < messages.size(); i++) {
      Message message = messages.get(i);
      if (mustStayOnMachine(message)) {
        continue;
      }
      if (!frames.add(message)) {
        throw new IllegalStateException("messages must fit a frame: " + message);
      }
      kernel.stats.sent(message.type(), 1);
    }
    ByteBuffer frame = frames.finish();
    kernel.stats.add(Counter.FRAMES_SENT);
    int bytes = frame.remaining() + frameOverhead;
    kernel.stats.add(Counter.FRAME_BYTES_SENT, bytes);
    kernel.output.write(stream, frame);
    return bytes;
  }

  private boolean mustStayOnMachine(Message message) {
    return message instanceof Update.Alive alive && kernel.list.isForeignLoopback(alive.address());
  }

  private void begin(boolean pull, int room) {
    writer.begin(header(pull), room);
    addressee = 0;
  }

  private Header header(boolean pull) {
    Peer self = kernel.list.self();
    return new Header(
        Protocol.VERSION,
        Header.flags(pull, kernel.health.score()),
        cluster,
        self.handle,
        self.incarnation(),
        kernel.list.viewHash());
  }

  /**
   * Adds rumors to the packet. A member with the same view hash knows everything that the hash
   * covers: such rumors count as sent and take no room. The hash does not cover suspicions, so they
   * are still sent. Above the bandwidth cap only deaths and leaves are added, because each is sent
   * only a few times.
   */
  private void piggyback(long now, Peer to) {
    int room = hasRoom(now) ? writer.remaining() : Math.min(MIN_NEWS_BYTES, writer.remaining());
    boolean sameView = hasSameView(to);
    if (isWithinCap(now)) {
      kernel.rumors.fill(kernel.list.activeCount(), room, sameView ? offerToSameView : offer);
    } else if (!sameView) {
      kernel.rumors.fill(kernel.list.activeCount(), room, offerDepartures);
    }
  }

  private boolean putDeparture(Update update) {
    return (update instanceof Update.Left || update instanceof Update.Dead) && put(update);
  }

  private boolean putUnlessInViewHash(Update update) {
    return !(update instanceof Update.Suspect) || put(update);
  }

  /**
   * Puts a message into the packet, or skips it if it must not leave this machine. Returns {@code
   * false} if the message does not fit.
   */
  private boolean put(Message message) {
    if (mustStayOnMachine(message)) {
      return true;
    }
    if (addressee != 0 && message instanceof Update.Alive) {
      if (writer.remaining() < PacketWriter.ADDRESSEE_BYTES + PacketWriter.sizeOf(message)) {
        return false;
      }
      writer.addAddressee(addressee);
      addressee = 0;
    }
    if (!writer.add(message)) {
      return false;
    }
    kernel.stats.sent(message.type(), 1);
    return true;
  }

  private void flush(long now, InetSocketAddress to) {
    send(now, to, writer.finish());
  }

  private void send(long now, InetSocketAddress to, ByteBuffer packet) {
    shares.spend(now, packet.remaining() + datagramOverhead);
    transmit(to, packet);
  }

  private void transmit(InetSocketAddress to, ByteBuffer packet) {
    kernel.stats.add(Counter.DATAGRAMS_SENT);
    kernel.stats.add(Counter.DATAGRAM_BYTES_SENT, packet.remaining() + datagramOverhead);
    kernel.output.send(to, packet);
  }
}
