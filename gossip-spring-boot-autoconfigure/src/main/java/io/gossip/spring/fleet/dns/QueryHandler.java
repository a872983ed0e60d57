package io.gossip.spring.fleet.dns;

import io.gossip.membership.OneLine;
import io.gossip.spring.fleet.dns.QueryCounts.Outcome;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.channel.socket.DatagramPacket;
import io.netty.channel.socket.SocketChannel;
import io.netty.handler.codec.dns.DatagramDnsQuery;
import io.netty.handler.codec.dns.DnsOpCode;
import io.netty.handler.codec.dns.DnsQuery;
import io.netty.handler.codec.dns.DnsResponseCode;
import io.netty.handler.codec.dns.DnsSection;
import io.netty.handler.timeout.IdleStateEvent;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.core.NestedExceptionUtils;

/** Answers the queries of all channels, which must have the same event loop. */
@ChannelHandler.Sharable
final class QueryHandler extends SimpleChannelInboundHandler<DnsQuery> {

  /** What HAProxy's users ask for. It also limits what a query with a forged sender can cause. */
  private static final int MAX_DATAGRAM_SIZE = 8192;

  private static final Logger log = LoggerFactory.getLogger(QueryHandler.class);

  private final ServiceDomain domain;
  private final QueryCounts counts;
  private final LongSupplier nanoTime;
  private final QueryRates rates;

  QueryHandler(ServiceDomain domain, QueryCounts counts, LongSupplier nanoTime) {
    super(DnsQuery.class);
    this.domain = domain;
    this.counts = counts;
    this.nanoTime = nanoTime;
    this.rates = new QueryRates(nanoTime.getAsLong());
  }

  @Override
  @SuppressWarnings("FutureReturnValueIgnored") // a client asks again if a response is lost
  protected void channelRead0(ChannelHandlerContext context, DnsQuery query) throws Exception {
    long now = nanoTime.getAsLong();
    InetSocketAddress client =
        query instanceof DatagramDnsQuery datagram
            ? datagram.sender()
            : (InetSocketAddress) context.channel().remoteAddress();
    if (query.count(DnsSection.QUESTION) != 1) {
      drop(context, Outcome.MALFORMED);
      return;
    }
    if (!context.channel().isWritable() || !rates.admit(now, client.getAddress())) {
      drop(context, Outcome.LIMITED);
      return;
    }
    Edns edns = Edns.of(query);
    DnsResponseCode error =
        query.opCode().equals(DnsOpCode.QUERY) ? edns.error() : DnsResponseCode.NOTIMP;
    Answer answer =
        error != null
            ? Answer.error(error)
            : domain.answer(query.recordAt(DnsSection.QUESTION), now);
    rates.charge(now, client.getAddress(), answer);
    ResponseWriter writer = new ResponseWriter(query);
    Object response =
        query instanceof DatagramDnsQuery
            ? new DatagramPacket(
                writer.write(answer, edns, Math.min(edns.datagramSize(), MAX_DATAGRAM_SIZE)),
                client)
            : writer.write(answer, edns, ResponseWriter.MAX_STREAM_SIZE);
    counts.add(Outcome.of(answer.code()));
    context.writeAndFlush(response);
  }

  @Override
  public void userEventTriggered(ChannelHandlerContext context, Object event) {
    if (event instanceof IdleStateEvent) {
      closeIfStream(context);
    }
  }

  @Override
  public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
    if (NestedExceptionUtils.getMostSpecificCause(cause) instanceof Error error) {
      closeIfStream(context);
      context
          .executor()
          .execute(() -> { // no fault of the query: the loop deals with it
            throw error;
          });
      return;
    }
    log.debug("A DNS query is not answered", OneLine.trace(cause));
    if (cause instanceof IOException) {
      closeIfStream(context);
    } else {
      drop(context, Outcome.MALFORMED);
    }
  }

  private void drop(ChannelHandlerContext context, Outcome outcome) {
    counts.add(outcome);
    closeIfStream(context);
  }

  @SuppressWarnings("FutureReturnValueIgnored") // nothing follows the close
  private static void closeIfStream(ChannelHandlerContext context) {
    if (context.channel() instanceof SocketChannel) {
      context.close();
    }
  }
}
