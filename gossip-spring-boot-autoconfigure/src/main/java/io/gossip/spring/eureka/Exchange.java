package io.gossip.spring.eureka;

import io.gossip.membership.OneLine;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPipeline;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.handler.codec.http.HttpDecoderConfig;
import io.netty.handler.codec.http.HttpObject;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpServerCodec;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.LastHttpContent;
import io.netty.handler.stream.ChunkedWriteHandler;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Answers the first request of a connection, and closes it. Clients ask rarely, and thousands of
 * idle connections would take the application's file descriptors.
 */
@SuppressWarnings("FutureReturnValueIgnored") // a client asks again if a response is lost
final class Exchange extends SimpleChannelInboundHandler<HttpObject> {

  private static final int MAX_LINE_SIZE = 4096;
  private static final int MAX_HEADERS_SIZE = 16_384;
  private static final Logger log = LoggerFactory.getLogger(Exchange.class);

  private final RequestGuard guard;
  private final Routes routes;
  private final Consumer<Outcome> counter;
  private @Nullable HttpRequest request;
  private boolean isOver;

  Exchange(RequestGuard guard, Routes routes, Consumer<Outcome> counter) {
    super(HttpObject.class);
    this.guard = guard;
    this.routes = routes;
    this.counter = counter;
  }

  void addTo(ChannelPipeline pipeline) {
    pipeline.addLast(
        new HttpServerCodec(
            new HttpDecoderConfig()
                .setMaxInitialLineLength(MAX_LINE_SIZE)
                .setMaxHeaderSize(MAX_HEADERS_SIZE)),
        new ChunkedWriteHandler(),
        this);
  }

  @Override
  protected void channelRead0(ChannelHandlerContext context, HttpObject part) {
    if (isOver) {
      context
          .channel()
          .config()
          .setAutoRead(false); // the codec would remember each further request
      return;
    }
    if (part.decoderResult().isFailure()) {
      send(
          context,
          Reply.refusal(
              Outcome.MALFORMED,
              "A request must be HTTP/1.1, with at most "
                  + MAX_LINE_SIZE
                  + " bytes in its first line and "
                  + MAX_HEADERS_SIZE
                  + " in its headers"));
      return;
    }
    if (part instanceof HttpRequest head) {
      request = head;
    }
    // A body is read and dropped, because a close with unread bytes can destroy the response.
    if (request != null
        && (part instanceof LastHttpContent || HttpUtil.is100ContinueExpected(request))) {
      InetSocketAddress client = (InetSocketAddress) context.channel().remoteAddress();
      Reply refusal = guard.refusal(request, client.getAddress());
      send(context, refusal != null ? refusal : routes.answer(request));
    }
  }

  private void send(ChannelHandlerContext context, Reply reply) {
    isOver = true;
    counter.accept(reply.outcome);
    context.write(reply.head());
    context.writeAndFlush(reply.bodyInPieces()).addListener(ChannelFutureListener.CLOSE);
  }

  @Override
  public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
    log.debug("A request at the Eureka port is not answered", OneLine.trace(cause));
    if (!isOver && !(cause instanceof IOException)) {
      counter.accept(Outcome.MALFORMED);
    }
    isOver = true;
    context.close();
  }
}
