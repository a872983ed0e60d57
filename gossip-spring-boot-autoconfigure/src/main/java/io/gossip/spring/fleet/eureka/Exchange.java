package io.gossip.spring.fleet.eureka;

import io.gossip.membership.OneLine;
import io.gossip.spring.fleet.server.OpenConnections;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelOption;
import io.netty.channel.ChannelPipeline;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.channel.socket.ChannelInputShutdownEvent;
import io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.netty.handler.codec.http.DefaultHttpHeadersFactory;
import io.netty.handler.codec.http.HttpContent;
import io.netty.handler.codec.http.HttpDecoderConfig;
import io.netty.handler.codec.http.HttpHeadersFactory;
import io.netty.handler.codec.http.HttpObject;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpServerCodec;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.codec.http.LastHttpContent;
import io.netty.handler.stream.ChunkedWriteHandler;
import io.netty.util.NetUtil;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.core.NestedExceptionUtils;

/**
 * Answers the first request of a connection, and closes it. Clients ask rarely, and thousands of
 * idle connections would take the application's file descriptors.
 */
@SuppressWarnings("FutureReturnValueIgnored") // a client asks again if a response is lost
final class Exchange extends SimpleChannelInboundHandler<HttpObject> {

  private static final int MAX_LINE_SIZE = 4096;
  private static final int MAX_HEADERS_SIZE = 16_384;
  private static final int MAX_HEADERS = 100;
  private static final int MAX_BODY_SIZE = 65_536;
  private static final int MAX_WAIT_MILLIS = 3_000;
  private static final int WAIT_STEP_MILLIS = 100;
  private static final Reply TOO_LARGE =
      Reply.refusal(Outcome.TOO_LARGE, "A body may have " + MAX_BODY_SIZE + " bytes");
  private static final Logger log = LoggerFactory.getLogger(Exchange.class);

  private final RequestGuard guard;
  private final Routes routes;
  private final RequestLog requests;
  private final UnsentBodies unsent;
  private final OpenConnections connections;
  private final ByteArrayOutputStream body = new ByteArrayOutputStream();
  private String client = "";
  private @Nullable Reply refusal;
  private @Nullable HttpRequest request;
  private int headers;
  private boolean isProven;
  private boolean isOver;

  Exchange(
      RequestGuard guard,
      Routes routes,
      RequestLog requests,
      UnsentBodies unsent,
      OpenConnections connections) {
    super(HttpObject.class);
    this.guard = guard;
    this.routes = routes;
    this.requests = requests;
    this.unsent = unsent;
    this.connections = connections;
  }

  void addTo(ChannelPipeline pipeline) {
    pipeline.channel().config().setOption(ChannelOption.ALLOW_HALF_CLOSURE, true);
    pipeline.addFirst(new ByteCount());
    pipeline.addLast(
        new HttpServerCodec(
            new HttpDecoderConfig()
                .setMaxInitialLineLength(MAX_LINE_SIZE)
                .setMaxHeaderSize(MAX_HEADERS_SIZE)
                .setHeadersFactory(counting(DefaultHttpHeadersFactory.headersFactory()))
                .setTrailersFactory(counting(DefaultHttpHeadersFactory.trailersFactory()))),
        new ChunkedWriteHandler(),
        this);
  }

  /** An empty header takes four bytes on the wire, and a hundred in memory. */
  private HttpHeadersFactory counting(DefaultHttpHeadersFactory usual) {
    return usual.withNameValidator(name -> {
      usual.getNameValidator().validateName(name);
      if (++headers > MAX_HEADERS) {
        throw new IllegalArgumentException("too many headers");
      }
    });
  }

  /** Counts what a client sends until it has shown the password, or its request is complete. */
  private final class ByteCount extends ChannelInboundHandlerAdapter {

    @Override
    public void channelRead(ChannelHandlerContext context, Object bytes) {
      if (!isProven) {
        connections.hold(context.channel(), ((ByteBuf) bytes).readableBytes());
      }
      context.fireChannelRead(bytes);
    }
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
                  + " in its headers, of which there may be "
                  + MAX_HEADERS));
      return;
    }
    if (part instanceof HttpRequest head) {
      begin(context, head);
    }
    // A refused body is read too, because a close with unread bytes can destroy the response.
    if (part instanceof HttpContent piece) {
      int bytes = piece.content().readableBytes();
      if (refusal == null && body.size() + bytes > MAX_BODY_SIZE) {
        refusal = TOO_LARGE;
      }
      if (refusal == null) {
        body.writeBytes(ByteBufUtil.getBytes(piece.content()));
      } else if (!isProven) {
        connections.hold(context.channel(), -bytes); // they are not kept
      }
    }
    if (part instanceof LastHttpContent && request != null) {
      answer(context, request, 0);
    }
  }

  private void begin(ChannelHandlerContext context, HttpRequest head) {
    InetAddress address = ((InetSocketAddress) context.channel().remoteAddress()).getAddress();
    request = head;
    client = NetUtil.toAddressString(address);
    refusal = guard.refusal(head, address);
    if (guard.hasPassword(head)) {
      isProven = true;
      connections.release(context.channel());
    }
    if (refusal == null && HttpUtil.getContentLength(head, 0L) > MAX_BODY_SIZE) {
      refusal = TOO_LARGE;
    }
    if (HttpUtil.is100ContinueExpected(head)) {
      if (refusal != null) {
        send(context, refusal);
      } else {
        context.writeAndFlush(
            new DefaultFullHttpResponse(HttpVersion.HTTP_1_1, HttpResponseStatus.CONTINUE));
      }
    }
  }

  private void answer(ChannelHandlerContext context, HttpRequest head, int waitedMillis) {
    isOver = true;
    connections.release(context.channel());
    try {
      if (refusal == null
          && waitedMillis < MAX_WAIT_MILLIS
          && context.channel().isOpen()
          && routes.isEarly(head)) {
        context
            .executor()
            .schedule(
                () -> answer(context, head, waitedMillis + WAIT_STEP_MILLIS),
                WAIT_STEP_MILLIS,
                TimeUnit.MILLISECONDS);
        return;
      }
      (refusal != null ? refusal.now() : routes.answer(head, body.toByteArray(), client))
          .whenCompleteAsync(
              (reply, bug) -> send(context, bug == null ? reply : failed(bug)), context.executor());
    } catch (RuntimeException | OutOfMemoryError e) {
      send(context, failed(e));
    }
  }

  private Reply failed(Throwable bug) {
    requests.failed(bug);
    return Reply.refusal(Outcome.FAILED, "This member has failed. Its log says why");
  }

  private void send(ChannelHandlerContext context, Reply reply) {
    isOver = true;
    if (request == null) {
      requests.add(reply.outcome);
    } else {
      requests.add(request, client, reply);
    }
    unsent.add(reply.body.pieces, context.channel());
    context.write(reply.head());
    context.writeAndFlush(reply.bodyInPieces()).addListener(ChannelFutureListener.CLOSE);
  }

  /** A client may close its half of the connection while it waits for the answer. */
  @Override
  public void userEventTriggered(ChannelHandlerContext context, Object event) {
    if (event instanceof ChannelInputShutdownEvent && !isOver) {
      context.close();
    }
  }

  @Override
  public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
    if (NestedExceptionUtils.getMostSpecificCause(cause) instanceof Error) {
      requests.add(Outcome.FAILED);
      requests.failed(cause);
    } else {
      log.debug("A request at the Eureka port is not answered", OneLine.trace(cause));
      if (!isOver && !(cause instanceof IOException)) {
        requests.add(Outcome.MALFORMED);
      }
    }
    isOver = true;
    context.close();
  }
}
