package io.gossip.sim;

import io.gossip.crypto.Keyring;
import io.gossip.crypto.OpenResult;
import io.gossip.crypto.PacketCipher;
import io.gossip.crypto.PacketLimits;
import io.gossip.crypto.PacketStats;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.HashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Encrypts the datagrams of one process, and decrypts those that arrive, with a real cipher in
 * simulated time. Every datagram that it accepts must be genuine (S10): encrypted by some process
 * for this one, with a key that this process has now, and not accepted before.
 */
final class SimCipher {
  private final SimWorld world;
  private final SimNode node;
  private final PacketCipher cipher;
  private final Set<SealedDatagramLog.Stamp> delivered = new HashSet<>(); // never iterated
  private final Set<InetSocketAddress> addresses = new HashSet<>(); // all that it has sent from

  SimCipher(SimWorld world, SimNode node, Keyring ring) {
    this.world = world;
    this.node = node;
    cipher =
        new PacketCipher(ring, node.spec().config().cluster(), world.split(), PacketLimits.DEFAULT);
  }

  void keyring(Keyring ring) {
    cipher.keyring(ring, world.now());
  }

  PacketStats stats() {
    return cipher.stats();
  }

  /** Returns the datagram to send for a packet. */
  ByteBuffer seal(InetSocketAddress to, ByteBuffer packet) {
    return logged(to, cipher.seal(packet, to, world.now()));
  }

  /**
   * Returns the packet in a datagram, or {@code null} if there is none for this process. If the
   * cipher requires an answer, it is sent.
   */
  @Nullable ByteBuffer open(InetSocketAddress from, ByteBuffer datagram) {
    OpenResult opened = cipher.open(datagram.duplicate(), from, world.now());
    return switch (opened.outcome()) {
      case DELIVER -> {
        requireGenuine(datagram);
        yield copy(opened.bytes());
      }
      case ANSWER, RESEND -> {
        if (opened.outcome() == OpenResult.Outcome.ANSWER
            && opened.bytes().remaining() > datagram.remaining()) {
          throw new Violation("B5: " + node + " answers with more bytes than it received");
        }
        node.output().sendSealed(from, logged(from, opened.bytes()));
        yield null;
      }
      default -> null;
    };
  }

  private ByteBuffer logged(InetSocketAddress to, ByteBuffer sealed) {
    addresses.add(node.address());
    ByteBuffer datagram = copy(sealed);
    world.encryptedDatagrams().sealed(node, to, datagram);
    return datagram;
  }

  private void requireGenuine(ByteBuffer datagram) {
    SealedDatagramLog.Stamp stamp = SealedDatagramLog.Stamp.of(datagram);
    InetSocketAddress receiver = world.encryptedDatagrams().receiver(stamp);
    if (!node.address().equals(receiver) && !addresses.contains(receiver)) {
      throw new Violation(
          "S10: " + node + " accepts a datagram that no process encrypted for it: " + stamp);
    }
    if (cipher.keyring().find(stamp.key()) == null) {
      throw new Violation("S10: " + node + " accepts a datagram with a key that it does not have");
    }
    if (!delivered.add(stamp)) {
      throw new Violation("S10: " + node + " accepts the same datagram twice: " + stamp);
    }
  }

  private static ByteBuffer copy(ByteBuffer buffer) {
    byte[] bytes = new byte[buffer.remaining()];
    buffer.duplicate().get(bytes);
    return ByteBuffer.wrap(bytes).asReadOnlyBuffer();
  }
}
