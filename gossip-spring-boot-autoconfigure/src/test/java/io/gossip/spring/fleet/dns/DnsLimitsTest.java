package io.gossip.spring.fleet.dns;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.spring.fleet.dns.QueryCounts.Outcome;
import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.channel.socket.DatagramPacket;
import io.netty.handler.codec.dns.DatagramDnsQueryDecoder;
import io.netty.util.NetUtil;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

class DnsLimitsTest {

  @AutoClose private final ServedView served = new ServedView();
  private final QueryCounts counts = new QueryCounts();
  private final AtomicLong now = new AtomicLong();
  private final AtomicBoolean isCatchingUp = new AtomicBoolean();
  private final EmbeddedChannel channel =
      new EmbeddedChannel(
          new DatagramDnsQueryDecoder(new WholeRecordDecoder()),
          new QueryHandler(
              new ServiceDomain(
                  "gossip.internal.",
                  served.listed,
                  new HostAddresses(name -> NetUtil.LOCALHOST4, Runnable::run),
                  isCatchingUp::get),
              counts,
              now::get));

  @Test
  void shortenedQueriesResponsesAndMissingRecordsAreCountedAndDropped() {
    byte[] query = ServedView.query();
    for (int size = 0; size < query.length; size++) {
      assertThat(isAnswered(Arrays.copyOf(query, size), 1)).isFalse();
    }
    assertThat(isAnswered(changed(2, 0x80), 1)).as("a response").isFalse();
    assertThat(isAnswered(changed(5, 0), 1)).as("no question").isFalse();
    assertThat(isAnswered(changed(11, 1), 1)).as("a missing record").isFalse();
    assertThat(counts.get(Outcome.MALFORMED)).isEqualTo(query.length + 3);
    assertThat(isAnswered(query, 1)).isTrue();
  }

  @Test
  void queryWithAnyWrongByteIsEitherAnsweredOrCounted() {
    served.join(ServedView.books(2, 80));
    int dropped = 0;
    for (int i = 0; i < 256 * ServedView.query().length; i++) {
      dropped += isAnswered(changed(i / 256, i), 1) ? 0 : 1;
    }
    assertThat(counts.get(Outcome.MALFORMED)).isPositive().isEqualTo(dropped);
  }

  @Test
  void clientAboveItsRateWaitsAndOthersDoNot() {
    served.join(ServedView.books(495, 80)); // a hundred units
    assertThat(IntStream.range(0, 300).filter(i -> isAnswered(ServedView.query(), 1)))
        .hasSize(2 * QueryRates.PER_CLIENT / 100);
    assertThat(counts.get(Outcome.LIMITED)).isEqualTo(100);
    assertThat(isAnswered(ServedView.query(), 2)).isTrue();
    now.addAndGet(1_000_000);
    assertThat(isAnswered(ServedView.query(), 1)).isTrue();
  }

  @Test
  void memberGivesNoOldListAfterALongPause() {
    served.join(ServedView.books(2, 80));
    isCatchingUp.set(true);
    assertThat(isAnswered(ServedView.query(), 1)).isTrue();
    assertThat(counts.get(Outcome.SERVFAIL)).isOne();

    isCatchingUp.set(false);
    assertThat(isAnswered(ServedView.query(), 1)).isTrue();
    assertThat(counts.get(Outcome.NOERROR)).isOne();
  }

  @Test
  void forgottenConnectionsMakeRoomForOneWithSeveralQueries() throws IOException {
    List<Socket> sockets = new ArrayList<>();
    try {
      for (int i = 0; i <= DnsSockets.MAX_CONNECTIONS; i++) {
        sockets.add(new Socket(NetUtil.LOCALHOST4, served.server.port()));
      }
      sockets.get(0).setSoTimeout(20_000); // before it would be closed as idle
      assertThat(sockets.get(0).getInputStream().read()).isEqualTo(-1);
      Socket last = sockets.get(DnsSockets.MAX_CONNECTIONS);
      byte[] query = ServedView.query();
      short size = (short) query.length;
      byte[] two =
          ByteBuffer.allocate(2 * size + 4)
              .putShort(size)
              .put(query)
              .putShort(size)
              .put(query)
              .array();
      last.getOutputStream().write(two);
      assertThat(last.getInputStream().readNBytes(two.length)).hasSameSizeAs(two);
      assertThat(served.server.counts().get(Outcome.SERVFAIL)).isEqualTo(2);
    } finally {
      for (Socket socket : sockets) {
        socket.close();
      }
    }
  }

  private static byte[] changed(int index, int value) {
    byte[] query = ServedView.query();
    query[index] = (byte) value;
    return query;
  }

  private boolean isAnswered(byte[] query, int client) {
    channel.writeInbound(
        new DatagramPacket(
            Unpooled.wrappedBuffer(query), null, new InetSocketAddress("127.0.0." + client, 1000)));
    return channel.releaseOutbound();
  }
}
