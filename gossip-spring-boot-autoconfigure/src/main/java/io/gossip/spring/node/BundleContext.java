package io.gossip.spring.node;

import java.security.KeyManagementException;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.Set;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLContextSpi;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLServerSocketFactory;
import javax.net.ssl.SSLSessionContext;
import javax.net.ssl.SSLSocketFactory;
import javax.net.ssl.TrustManager;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.ssl.SslBundle;
import org.springframework.boot.ssl.SslOptions;

/**
 * The SSL context of an SSL bundle, limited to the ciphers in the options of the bundle. A context
 * alone does not have these options.
 */
public final class BundleContext extends SSLContext {

  private static final String PROTOCOL = "TLSv1.3";

  private BundleContext(SSLContext context, String[] ciphers) {
    super(new Limited(context, ciphers), context.getProvider(), context.getProtocol());
  }

  /**
   * Returns the context of a bundle.
   *
   * @throws IllegalArgumentException if its options exclude TLS 1.3, the only version in use
   */
  public static SSLContext of(SslBundle bundle) {
    SslOptions options = bundle.getOptions();
    String[] protocols = options.getEnabledProtocols();
    if (protocols != null && !Set.of(protocols).contains(PROTOCOL)) {
      throw new IllegalArgumentException(
          "must name a bundle that allows TLSv1.3 (options.enabled-protocols)");
    }
    SSLContext context = bundle.createSslContext();
    String[] ciphers = options.getCiphers();
    if (ciphers == null) {
      return context;
    }
    String[] known =
        Arrays.stream(ciphers)
            .filter(each -> each.startsWith("TLS_AES_") || each.startsWith("TLS_CHACHA20_"))
            .toArray(String[]::new);
    if (known.length == 0) {
      throw new IllegalArgumentException(
          "must name a bundle with a cipher of TLSv1.3 (options.ciphers), such as"
              + " TLS_AES_256_GCM_SHA384");
    }
    return new BundleContext(context, known);
  }

  private static final class Limited extends SSLContextSpi {

    private final SSLContext context;
    private final String[] ciphers;

    Limited(SSLContext context, String[] ciphers) {
      this.context = context;
      this.ciphers = ciphers;
    }

    @Override
    protected SSLParameters engineGetDefaultSSLParameters() {
      SSLParameters parameters = context.getDefaultSSLParameters();
      parameters.setCipherSuites(ciphers);
      return parameters;
    }

    @Override
    protected SSLParameters engineGetSupportedSSLParameters() {
      return context.getSupportedSSLParameters();
    }

    @Override
    protected void engineInit(
        KeyManager @Nullable [] keys,
        TrustManager @Nullable [] trust,
        @Nullable SecureRandom random)
        throws KeyManagementException {
      context.init(keys, trust, random);
    }

    @Override
    protected SSLSocketFactory engineGetSocketFactory() {
      return context.getSocketFactory();
    }

    @Override
    protected SSLServerSocketFactory engineGetServerSocketFactory() {
      return context.getServerSocketFactory();
    }

    @Override
    protected SSLEngine engineCreateSSLEngine() {
      return context.createSSLEngine();
    }

    @Override
    protected SSLEngine engineCreateSSLEngine(String host, int port) {
      return context.createSSLEngine(host, port);
    }

    @Override
    protected SSLSessionContext engineGetServerSessionContext() {
      return context.getServerSessionContext();
    }

    @Override
    protected SSLSessionContext engineGetClientSessionContext() {
      return context.getClientSessionContext();
    }
  }
}
