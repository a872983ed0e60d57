package io.gossip.netty;

import io.gossip.membership.NodeId;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPipeline;
import io.netty.handler.ssl.ApplicationProtocolConfig;
import io.netty.handler.ssl.ClientAuth;
import io.netty.handler.ssl.IdentityCipherSuiteFilter;
import io.netty.handler.ssl.JdkSslContext;
import io.netty.handler.ssl.OptionalSslHandler;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslHandler;
import java.security.cert.X509Certificate;
import java.util.List;
import javax.net.ssl.SSLPeerUnverifiedException;
import org.jspecify.annotations.Nullable;

/** Adds TLS to streams. Immutable: other certificates need a new object. */
public final class StreamTls {

  private static final String[] PROTOCOLS = {"TLSv1.3"};

  private final Tls tls;
  private final SslContext server;
  private final SslContext client;

  StreamTls(Tls tls) {
    this.tls = tls;
    this.server = context(tls, false);
    this.client = context(tls, true);
  }

  private static SslContext context(Tls tls, boolean isClient) {
    return new JdkSslContext(
        tls.context(),
        isClient,
        List.of(tls.context().getDefaultSSLParameters().getCipherSuites()),
        IdentityCipherSuiteFilter.INSTANCE,
        ApplicationProtocolConfig.DISABLED,
        tls.mutual() ? ClientAuth.REQUIRE : ClientAuth.NONE,
        PROTOCOLS,
        false);
  }

  /**
   * Returns whether the node that joins over this stream has shown a certificate that names it,
   * where this is required.
   */
  public boolean permits(Channel channel, NodeId id) {
    if (!tls.verifyNodeIdentity()) {
      return true;
    }
    SslHandler handler = channel.pipeline().get(SslHandler.class);
    try {
      return handler != null
          && PeerCertificate.namesNode(
              (X509Certificate) handler.engine().getSession().getPeerCertificates()[0], id);
    } catch (SSLPeerUnverifiedException e) {
      return false;
    }
  }

  /** Adds TLS as the first handler, if this stream uses it. */
  public void addTo(
      Channel channel, boolean initiator, Protection protection, long handshakeMillis) {
    ChannelPipeline pipeline = channel.pipeline();
    if (initiator ? !tls.verifyOutgoing() : !tls.verifyIncoming()) {
      if (initiator) {
        return;
      }
      pipeline.addFirst(new EitherHandler(server, protection, tls, handshakeMillis));
      return;
    }
    SslHandler handler = (initiator ? client : server).newHandler(channel.alloc());
    handler.setHandshakeTimeoutMillis(handshakeMillis);
    pipeline.addFirst(handler, new TlsVerifier(protection, tls, initiator));
  }

  /**
   * Accepts streams with and without TLS, while a cluster changes to TLS. The first bytes show
   * which it is.
   */
  private static final class EitherHandler extends OptionalSslHandler {

    private final Protection protection;
    private final Tls tls;
    private final long handshakeMillis;

    EitherHandler(SslContext context, Protection protection, Tls tls, long handshakeMillis) {
      super(context);
      this.protection = protection;
      this.tls = tls;
      this.handshakeMillis = handshakeMillis;
    }

    /** Creates the TLS handler, which replaces this handler. The verifier comes right after it. */
    @Override
    protected SslHandler newSslHandler(ChannelHandlerContext ctx, SslContext context) {
      ctx.pipeline().addAfter(ctx.name(), null, new TlsVerifier(protection, tls, false));
      SslHandler handler = context.newHandler(ctx.alloc());
      handler.setHandshakeTimeoutMillis(handshakeMillis);
      return handler;
    }
  }

  /** Returns the present TLS of a node; {@code null} if its streams have none. */
  public static @Nullable StreamTls of(Protection protection) {
    return protection.streamTls();
  }
}
