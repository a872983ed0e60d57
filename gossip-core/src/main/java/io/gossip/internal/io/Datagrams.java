package io.gossip.internal.io;

import io.gossip.crypto.Key;
import io.gossip.crypto.Keyring;
import io.gossip.crypto.OpenResult;
import io.gossip.crypto.PacketCipher;
import io.gossip.crypto.Rejection;
import io.gossip.netty.IpAddresses;
import io.gossip.netty.Protection;
import io.gossip.netty.Refusals;
import io.gossip.netty.ShellStats;
import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.socket.DatagramPacket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends and receives the datagrams of one node. Outgoing datagrams are encrypted. Incoming ones are
 * accepted only if their source is allowed and does not send too many, and if they are genuine. For
 * the event loop only.
 */
public final class Datagrams {

  private static final Logger log = LoggerFactory.getLogger(Datagrams.class);

  private final SourceSocket source;
  private final NetworkInput receiver;
  private final Protection protection;
  private final @Nullable PacketCipher cipher;
  private final ShellStats stats;
  private final SourceRates rates = new SourceRates(now());
  private final ChannelFutureListener sent = this::sent;

  public Datagrams(
      SourceSocket source,
      NetworkInput receiver,
      Protection protection,
      @Nullable PacketCipher cipher,
      ShellStats stats) {
    this.source = source;
    this.receiver = receiver;
    this.protection = protection;
    this.cipher = cipher;
    this.stats = stats;
  }

  /** Replaces the keys. */
  public void keyring(Keyring keyring) {
    if (cipher != null) {
      cipher.keyring(keyring, now());
    }
  }

  // Sending

  public void send(InetSocketAddress to, ByteBuffer packet) {
    write(to, cipher != null && protection.seals() ? cipher.seal(packet, to, now()) : packet);
  }

  public void flush() {
    source.channel().flush();
  }

  private void write(InetSocketAddress to, ByteBuffer bytes) {
    Channel channel = source.channel();
    if (!channel.isWritable()) {
      stats.add(ShellStats.Counter.SENDS_DROPPED);
      return;
    }
    ByteBuf copy = channel.alloc().ioBuffer(bytes.remaining()).writeBytes(bytes.duplicate());
    channel.write(new DatagramPacket(copy, to)).addListener(sent);
  }

  private void sent(ChannelFuture sending) {
    if (!sending.isSuccess() && !receiver.faults().breakdown.beginIfFatal(sending.cause())) {
      stats.add(ShellStats.Counter.SENDS_FAILED);
      log.debug("Cannot send a datagram", sending.cause());
    }
  }

  // Receiving: cheap checks come first, and a sender that has not shown a key gets no answer

  void receive(InetSocketAddress from, ByteBuffer bytes) {
    if (!IpAddresses.isSource(from)) {
      stats.add(ShellStats.Counter.DATAGRAMS_REJECTED);
      return;
    }
    long now = now(); // read once: in a flood this is much of the cost of a refusal
    InetAddress source = from.getAddress();
    if (!protection.allows(source)) {
      refuse(source, Refusals.Reason.ADDRESS, now);
    } else if (PacketCipher.isSealed(bytes)) {
      receiveSealed(from, bytes, now);
    } else if (protection.refusesPlain()) {
      refuse(source, Refusals.Reason.PLAIN, now);
    } else if (rates.takePlain(from, now)) {
      rates.addKeyHolder(from, now); // nothing more can be checked without encryption
      receiver.datagram(from, bytes);
    } else {
      refuse(source, Refusals.Reason.RATE, now);
    }
  }

  private void receiveSealed(InetSocketAddress from, ByteBuffer bytes, long now) {
    if (cipher == null) {
      refuse(from.getAddress(), Refusals.Reason.NO_KEYS, now);
      return;
    }
    boolean namesThisProcess = cipher.namesCurrentSession(bytes, now);
    if (rates.take(from, namesThisProcess, now)) {
      open(cipher, from, bytes, namesThisProcess, now);
    } else {
      refuse(from.getAddress(), Refusals.Reason.RATE, now);
    }
  }

  private void open(
      PacketCipher cipher,
      InetSocketAddress from,
      ByteBuffer bytes,
      boolean namesThisProcess,
      long now) {
    OpenResult opened = cipher.open(bytes, from, now);
    Rejection rejection = opened.rejection();
    if (rejection == Rejection.OWN) {
      return; // this node's own address is among the seeds
    }
    if (rejection != null) {
      protection.refusals().add(from.getAddress(), reason(rejection), detail(opened), now);
      return;
    }
    protection.noteUse(cipher.lastKeyId());
    if (namesThisProcess) { // else it may be recorded and sent again from any address
      rates.addKeyHolder(from, now);
    }
    if (opened.outcome() == OpenResult.Outcome.DELIVER) {
      receiver.datagram(from, opened.bytes());
      return;
    }
    stats.add(ShellStats.Counter.DATAGRAMS_GREETING);
    if (opened.outcome() != OpenResult.Outcome.NOTHING) {
      write(from, opened.bytes());
    }
  }

  private void refuse(InetAddress source, Refusals.Reason reason, long now) {
    protection.refusals().add(source, reason, "", now);
  }

  private static String detail(OpenResult opened) {
    return opened.keyId() == 0 ? "" : "key " + Key.idText(opened.keyId());
  }

  private static Refusals.Reason reason(Rejection rejection) {
    return switch (rejection) {
      case MALFORMED -> Refusals.Reason.MALFORMED;
      case KEY -> Refusals.Reason.UNKNOWN_KEY;
      case TAG -> Refusals.Reason.FORGED;
      case OWN, REPLAY, STALE -> Refusals.Reason.REPLAYED;
    };
  }

  private static long now() {
    return System.nanoTime();
  }
}
