package io.gossip;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.wire.Header;
import io.gossip.wire.Message;
import io.gossip.wire.PacketWriter;
import io.gossip.wire.ProbeMessage.Ping;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;

/** A socket outside the cluster that counts the bytes it sends and receives. */
final class Stranger implements AutoCloseable {

  private static final String CLUSTER = "loopback-test";

  private final DatagramSocket socket = new DatagramSocket(0, InetAddress.getLoopbackAddress());
  private long bytesOut;

  Stranger() throws IOException {
    waitAtMostMillis(300);
  }

  /** Sets the longest wait for one more answer. */
  void waitAtMostMillis(int millis) throws IOException {
    socket.setSoTimeout(millis);
  }

  void send(GossipNode to, byte[] datagram) throws IOException {
    bytesOut += datagram.length;
    socket.send(new DatagramPacket(datagram, datagram.length, LoopbackNodes.address(to)));
  }

  /** Returns the next datagram. */
  ByteBuffer receive() throws IOException {
    DatagramPacket packet = new DatagramPacket(new byte[2_000], 2_000);
    socket.receive(packet);
    return ByteBuffer.wrap(packet.getData(), 0, packet.getLength());
  }

  /** Receives datagrams until no more come, and returns their total size in bytes. */
  long bytesBack() throws IOException {
    long bytes = 0;
    try {
      while (true) {
        bytes += receive().remaining();
      }
    } catch (SocketTimeoutException e) {
      return bytes;
    }
  }

  /** Returns the bytes sent since the last call. */
  long bytesOut() {
    long bytes = bytesOut;
    bytesOut = 0;
    return bytes;
  }

  @Override
  public void close() {
    socket.close();
  }

  static byte[] ping() {
    return packet(5, new Ping(42, 0));
  }

  static byte[] packet(long sender, Message message) {
    PacketWriter writer = new PacketWriter(1_400);
    writer.begin(new Header(1, Header.PULL, Header.clusterHash(CLUSTER), sender, 0, 0), 1_400);
    assertThat(writer.add(message)).isTrue();
    return bytes(writer.finish());
  }

  static byte[] framed(byte[] frame) {
    return ByteBuffer.allocate(4 + frame.length).putInt(frame.length).put(frame).array();
  }

  static byte[] bytes(ByteBuffer buffer) {
    byte[] bytes = new byte[buffer.remaining()];
    buffer.duplicate().get(bytes);
    return bytes;
  }

  /** Reads a stream until its other end closes it, and returns the number of bytes. */
  static int answer(Socket stream) throws IOException {
    try {
      return stream.getInputStream().readAllBytes().length;
    } catch (SocketException e) { // closed before all was read
      return 0;
    }
  }
}
