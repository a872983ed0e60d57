package io.gossip.netty;

import io.gossip.revocation.CertificateId;
import io.netty.channel.ChannelDuplexHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPromise;
import io.netty.handler.codec.DecoderException;
import io.netty.handler.ssl.SslHandler;
import io.netty.handler.ssl.SslHandshakeCompletionEvent;
import io.netty.util.ReferenceCountUtil;
import java.net.InetSocketAddress;
import java.nio.channels.ClosedChannelException;
import java.security.cert.X509Certificate;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSession;
import org.jspecify.annotations.Nullable;

/**
 * Checks whether the TLS handshake of a stream succeeded, and whether the certificate of the other
 * end is that of a member.
 */
public final class TlsVerifier extends ChannelDuplexHandler {

  private static final int MAX_DETAIL = 200;

  private final Protection protection;
  private final Tls tls;
  private final boolean initiator;
  private boolean refused;
  private @Nullable String refusal;
  private boolean secured;
  private boolean givenUp;
  private boolean failed;

  TlsVerifier(Protection protection, Tls tls, boolean initiator) {
    this.protection = protection;
    this.initiator = initiator;
    this.tls = tls;
  }

  @Override
  public void userEventTriggered(ChannelHandlerContext ctx, Object event) {
    if (event instanceof SslHandshakeCompletionEvent done) {
      if (!done.isSuccess()) {
        failed(ctx, done.cause());
        return;
      }
      secured = true;
      String problem = problem(ctx);
      if (!problem.isEmpty()) {
        refuse(ctx, problem);
      }
    }
  }

  /** Returns what was wrong with TLS; {@code null} if nothing is known. */
  public @Nullable String refusal() {
    return refusal;
  }

  /** Returns whether the TLS handshake succeeded, and no problem has appeared since. */
  public boolean isSecured() {
    return secured && !refused && !failed;
  }

  /**
   * Drops what arrives after a refusal: it may have come together with the end of the handshake.
   */
  @Override
  public void channelRead(ChannelHandlerContext ctx, Object bytes) {
    if (refused) {
      ReferenceCountUtil.release(bytes);
    } else {
      ctx.fireChannelRead(bytes);
    }
  }

  /**
   * Handles a late refusal: in TLS 1.3 a client learns only after its handshake that its
   * certificate was refused.
   */
  @Override
  public void exceptionCaught(ChannelHandlerContext ctx, Throwable cause) {
    Throwable inner = cause instanceof DecoderException ? cause.getCause() : cause;
    if (inner instanceof SSLException) {
      failed(ctx, inner);
    } else {
      failed = true; // such as a reset by a node without room; not a certificate problem
      ctx.fireExceptionCaught(cause);
    }
  }

  /**
   * Closes the stream. Before the end of the handshake, the closing message of TLS is left out: the
   * other end could not read it, and would take it for an attack.
   */
  @Override
  public void close(ChannelHandlerContext ctx, ChannelPromise promise) {
    givenUp = true;
    ChannelHandlerContext below = ctx.pipeline().context(SslHandler.class);
    if (secured || refused || below == null) {
      ctx.close(promise);
    } else {
      below.close(promise);
    }
  }

  private void failed(ChannelHandlerContext ctx, Throwable cause) {
    boolean silent = // such as a port check
        cause instanceof ClosedChannelException && (failed || !initiator);
    failed = true;
    String problem = givenUp || silent ? null : TlsProblem.of(cause);
    if (problem == null) {
      ctx.close();
    } else {
      refuse(ctx, problem);
    }
  }

  private void refuse(ChannelHandlerContext ctx, String problem) {
    if (!refused && ctx.channel().remoteAddress() instanceof InetSocketAddress other) {
      refused = true;
      String plain = problem.replaceAll("\\p{Cntrl}", " "); // a certificate may have any name
      refusal = plain.substring(0, Math.min(MAX_DETAIL, plain.length()));
      protection.refusals().add(other.getAddress(), Refusals.Reason.TLS, refusal);
    }
    ctx.close();
  }

  private String problem(ChannelHandlerContext ctx) {
    SSLSession session = ctx.pipeline().get(SslHandler.class).engine().getSession();
    try {
      X509Certificate certificate = (X509Certificate) session.getPeerCertificates()[0];
      return protection
          .revoked()
          .find(CertificateId.of(certificate))
          .map(entry -> "its certificate is revoked until " + entry.until())
          .orElseGet(() -> PeerCertificate.problem(certificate, tls));
    } catch (SSLPeerUnverifiedException e) {
      return tls.mutual() ? "it shows no certificate" : ""; // a client that needs none
    }
  }
}
